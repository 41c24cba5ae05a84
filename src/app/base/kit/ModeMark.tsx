import type { CSSProperties } from 'react';
import { Mark } from './Mark.tsx';
import { proxyMark } from './proxyMark.ts';

/** Ink is kube-proxy, amber a list of rules, and blue one lookup. */
const COLOURS: Readonly<Record<string, string>> = {
  userspace: '--ink-1',
  iptables: '--wait',
  ipvs: '--api',
  nftables: '--api',
};

/** Renders the mark of a kube-proxy mode in the colour of its mechanism; grey for mixed modes. */
export function ModeMark({ mode, size = 16 }: { mode: string; size?: number }) {
  const style = { display: 'contents', '--data': `var(${COLOURS[mode] ?? '--line-3'})` };
  return (
    <span style={style as CSSProperties}>
      <Mark name={proxyMark(mode)} size={size} />
    </span>
  );
}
