import { goQuote } from '../go/goQuote.ts';
import { klog } from '../startup/klog.ts';

/** A structured line of the kubelet's log. One with `err` is an error, unless `level` is given. */
export interface KubeletMessage {
  /** Its place in the kubelet's source: `kubelet.go:2646`. */
  readonly at: string;
  readonly text: string;
  readonly fields?: Readonly<Record<string, string>>;
  readonly level?: 'I' | 'E';
}

/** Writes a message to the journal and returns its line. */
export type KubeletLog = (message: KubeletMessage) => string;

/** Formats a message as klog does. */
export function kubeletLine(now: number, { at, text, fields = {}, level }: KubeletMessage): string {
  const pairs = Object.entries(fields).map(([key, value]) => ` ${key}=${goQuote(value)}`);
  return klog(level ?? ('err' in fields ? 'E' : 'I'), now, at, goQuote(text) + pairs.join(''));
}
