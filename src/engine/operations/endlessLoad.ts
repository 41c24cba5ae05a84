import type { LoadCommand } from '../api/ClusterCommand.ts';
import { RATE_MAX, SPIKE_FACTOR, SPIKE_US } from '../api/loadLimits.ts';
import { parseCommand } from '../network/client/parseCommand.ts';
import { authority, requestLine } from '../network/client/requestLine.ts';
import type { LoadRuns } from '../network/load/LoadRuns.ts';
import { PATIENCE_US } from '../network/load/LoadRuns.ts';
import type { LoadRequest } from '../network/load/parseFortio.ts';
import { serverNameOf } from '../network/tls/handshake.ts';
import { SECOND } from '../sim/time.ts';
import type { Networked } from './traffic.ts';
import { placeOf } from './traffic.ts';

const CONNECTIONS_MAX = (RATE_MAX * PATIENCE_US) / SECOND;

function requestOf(c: LoadCommand): LoadRequest | string {
  // With this many connections, the rate stays the same even if every request times out.
  const { command, perSecond, connections = (perSecond * PATIENCE_US) / SECOND } = c;
  const peak = c.spike ? SPIKE_FACTOR * perSecond : perSecond;
  const r = parseCommand(command);
  if (r.kind === 'bad') return r.text;
  if (r.kind !== 'http') return 'a load repeats an HTTP request';
  if (!Number.isInteger(perSecond) || perSecond < 1 || peak > RATE_MAX)
    return `a load has 1 to ${RATE_MAX} requests a second${c.spike ? ', also during a spike' : ''}`;
  if (!Number.isInteger(connections) || connections < 1 || connections > CONNECTIONS_MAX)
    return `a load has 1 to ${CONNECTIONS_MAX} connections`;
  if (c.keepAlive && r.tls) return 'not modelled: a load with keep-alive over TLS';
  return {
    url: `${r.tls ? 'https://' : ''}${authority(r)}${r.path}`,
    host: r.address || r.host,
    port: r.port,
    path: r.path,
    line: { headers: requestLine(r).headers, ...(r.tls && { tls: true, ...serverNameOf(r) }) },
    qps: perSecond,
    connections,
    durationUs: 0,
    keepAlive: c.keepAlive === true,
  };
}

function senderOf(cluster: Networked, { pod }: LoadCommand) {
  return placeOf(cluster, pod === undefined ? { at: 'outside' } : { at: 'pod', name: pod });
}

/** Returns the loads of the machine that has the cluster's endless load, running or stopped. */
export function endlessLoads({ outside, kernels }: Networked): LoadRuns | undefined {
  if (outside.loads.endless) return outside.loads;
  return kernels.find(({ loads }) => loads.state.runs.size > 0 && loads.endless)?.loads;
}

/** Returns why a load cannot begin, or undefined. */
export function loadError(cluster: Networked, c: LoadCommand): string | undefined {
  return [requestOf(c), senderOf(cluster, c)].find((found) => typeof found === 'string');
}

/** Begins to repeat a request, in place of an earlier load. */
export function beginLoad(cluster: Networked, c: LoadCommand): void {
  cluster.outside.sim.endCommand();
  const [request, place] = [requestOf(c), senderOf(cluster, c)];
  if (typeof request === 'string' || typeof place === 'string') return;
  const { kernel, source, resolver } = place;
  const earlier = endlessLoads(cluster);
  if (!earlier?.isEndlessRunning) cluster.outside.loads.skipChanges();
  earlier?.dropEndless();
  const spike = c.spike && { spikeUntil: kernel.now + SPIKE_US };
  kernel.loads.beginEndless({ request, source, resolver, ...spike }, c.pod);
}
