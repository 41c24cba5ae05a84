import type { ClusterCommand } from '../../engine/api/ClusterCommand.ts';
import type { Answers } from '../../protocol/questions.ts';
import type { Finding } from './findings.ts';
import type { Outcome } from './runCommand.ts';

const PER_SECOND = 5;

/** After this many seconds without an error, a finding has that time in place of the share of errors. */
const QUIET_S = 3;

/** Returns an address as a load reports it: `shop.example/books/`. Throws unless it is one for HTTP or HTTPS. */
export function loadAddress(text: string): string {
  const full = text.includes('://') ? text : `http://${text}`;
  if (!/^https?:\/\/[a-z\d][\w.-]*(:\d+)?([/?]\S*)?$/i.test(full))
    throw new Error(`not an HTTP address: ${text}`);
  const { protocol, host, pathname, search } = new URL(full);
  return `${protocol === 'https:' ? 'https://' : ''}${host}${pathname}${search}`;
}

interface Sender {
  readonly from?: string | undefined;
  readonly keepAlive?: boolean | undefined;
  readonly connections?: number | undefined;
}

/** Returns the command that starts a load on an address, from the browser or from a Pod. */
export function loadCommand(
  address: string,
  perSecond = PER_SECOND,
  { from, keepAlive, connections }: Sender = {},
): ClusterCommand {
  return {
    do: 'load',
    command: ['curl', loadAddress(address)],
    perSecond,
    ...(from && { pod: from.includes('/') ? from : `default/${from}` }),
    ...(keepAlive && { keepAlive }),
    ...(connections && { connections }),
  };
}

/** Reads the recent errors of the load on an address. The output is their share, in per cent. */
export function readLoad(
  text: string,
  { load, now }: Pick<Answers['inventory'], 'load' | 'now'>,
): Outcome & { readonly finding: Finding; readonly isUnread?: true } {
  const address = loadAddress(text);
  const secondsSince = (at: number): number => Math.floor((now - at) / 1e6);
  const unread = (finding: Finding) => ({
    ok: false,
    output: '',
    finding,
    isUnread: true as const,
  });
  if (load?.address !== address) return unread({ code: 'noLoad', values: { address } });
  if (load.failed > 0) {
    const percent = Math.max(1, Math.round((100 * load.failed) / load.calls));
    const seconds = secondsSince(load.failedAt);
    const finding: Finding =
      seconds < QUIET_S
        ? { code: 'loadErrors', values: { percent } }
        : { code: 'pastErrors', values: { seconds } };
    return { ok: false, output: String(percent), finding };
  }
  if (load.isFull) return { ok: true, output: '0', finding: { code: 'noErrors' } };
  return unread({ code: 'youngLoad', values: { seconds: secondsSince(load.startedAt) } });
}
