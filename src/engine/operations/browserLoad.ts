import type { ClusterCommand } from '../api/ClusterCommand.ts';
import { parseCommand } from '../network/client/parseCommand.ts';
import { authority, requestLine } from '../network/client/requestLine.ts';
import type { KernelActor } from '../network/kernel/KernelActor.ts';
import { PATIENCE_US } from '../network/load/LoadRuns.ts';
import type { LoadRequest } from '../network/load/parseFortio.ts';
import { serverNameOf } from '../network/tls/handshake.ts';
import { SECOND } from '../sim/time.ts';
import { OUTSIDE_PLACE } from './traffic.ts';

type LoadCommand = Extract<ClusterCommand, { do: 'load' }>;

/** A share link may carry any rate; a higher one would stall the clock. */
const RATE_MAX = 1000;

function requestOf({ command, perSecond }: LoadCommand): LoadRequest | string {
  const r = parseCommand(command);
  if (r.kind === 'bad') return r.text;
  if (r.kind !== 'http') return 'a load repeats an HTTP request';
  if (!Number.isInteger(perSecond) || perSecond < 1 || perSecond > RATE_MAX)
    return `a load has 1 to ${RATE_MAX} requests a second`;
  return {
    url: `${r.tls ? 'https://' : ''}${authority(r)}${r.path}`,
    host: r.address || r.host,
    port: r.port,
    path: r.path,
    line: { headers: requestLine(r).headers, ...(r.tls && { tls: true, ...serverNameOf(r) }) },
    qps: perSecond,
    // With this many, the rate stays the same even if every request times out.
    connections: (perSecond * PATIENCE_US) / SECOND,
    durationUs: 0,
    keepAlive: false,
  };
}

/** Returns why a load cannot begin, or undefined. */
export function loadError(c: LoadCommand): string | undefined {
  const request = requestOf(c);
  return typeof request === 'string' ? request : undefined;
}

/** Begins to repeat a request from outside, in place of an earlier load. */
export function beginLoad(outside: KernelActor, c: LoadCommand): void {
  const request = requestOf(c);
  if (typeof request !== 'string') outside.loads.beginEndless({ request, ...OUTSIDE_PLACE });
}
