// Checks sentences against the stored objects, without the rules that have worded them.
import type { Node } from '../../../engine/api/core/node/fields.ts';
import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import type { EndpointSlice } from '../../../engine/api/discovery/endpointslice/fields.ts';
import { milliValue } from '../../../engine/api/quantity.ts';
import type { Cluster } from '../../../engine/Cluster.ts';
import { endlessLoads } from '../../../engine/operations/endlessLoad.ts';
import { plainText } from '../../../protocol/markup.ts';
import { endlessLoad } from '../../../worker/answers/load/loadAnswer.ts';
import { storedObjects } from '../../../worker/simulated/EtcdSource.ts';
import { RECENT_US } from '../../../worker/simulated/RecentCalls.ts';

const nodesOf = (cluster: Cluster) => storedObjects(cluster).list('nodes') as readonly Node[];
const podsOf = (cluster: Cluster) => storedObjects(cluster).list('pods') as readonly Pod[];

/** Returns what a node has left of a resource, in thousandths. */
function freeOn(cluster: Cluster, node: Node, resource: string): number {
  return podsOf(cluster)
    .filter(({ spec }) => spec?.nodeName === node.metadata?.name)
    .filter(({ status }) => status?.phase !== 'Succeeded' && status?.phase !== 'Failed')
    .flatMap(({ spec }) => spec?.containers ?? [])
    .reduce(
      (free, { resources }) => free - milliValue(resources?.requests?.[resource]),
      milliValue(node.status?.allocatable?.[resource]),
    );
}

const lacksEverywhere = (resource: string) => (cluster: Cluster, amount: string) =>
  nodesOf(cluster).every((node) => freeOn(cluster, node, resource) < milliValue(amount));

function hasNoReadyPods(cluster: Cluster, service: string): boolean {
  return (storedObjects(cluster).list('endpointslices') as readonly EndpointSlice[])
    .filter(({ metadata }) => metadata?.labels?.['kubernetes.io/service-name'] === service)
    .every(({ endpoints }) => !endpoints?.some(({ conditions }) => conditions?.ready));
}

/** Every request of these applications passes all of their hops, so none may succeed. */
function failsAlways(cluster: Cluster): boolean {
  const { results } = endlessLoad(cluster)!;
  return results.every(({ status, recent }) => status !== 200 || recent === 0);
}

/** The calls between the hops are not stored, so after a reload only the later ones are known. */
function failsAtHop(cluster: Cluster, observedFrom: number): boolean {
  const loads = endlessLoads(cluster)!;
  const from = Math.max(observedFrom, cluster.sim.now - RECENT_US);
  return loads
    .callsOf(loads.endless!.source.ip)
    .every(({ status, at }) => status !== 200 || at < from);
}

const isOff = (cluster: Cluster, machine: string): boolean =>
  !cluster.actorsOn(machine).some(({ up }) => up);

type Claim = readonly [words: RegExp, holds: (cluster: Cluster, ...found: string[]) => boolean];

const claimsSince = (observedFrom: number): Readonly<Record<string, Claim>> => ({
  noCpu: [/No node has (\S+) CPUs? free/, lacksEverywhere('cpu')],
  noMemory: [/No node has (\S+) of memory free/, lacksEverywhere('memory')],
  noLabel: [
    /No node is labeled (\S+)=([\w-]+)/,
    (cluster, key, value) => nodesOf(cluster).every((n) => n.metadata?.labels?.[key] !== value),
  ],
  allNodes: [
    /The nodes are (.*?)\.$/,
    (cluster, names) =>
      names ===
      nodesOf(cluster)
        .map(({ metadata }) => metadata?.name)
        .join(', '),
  ],
  allBlocked: [
    /Writes require (\d+) of \d+ members.*All API clients are blocked/,
    (cluster, quorum) => cluster.etcds.filter(({ up }) => up).length < Number(quorum),
  ],
  allFail: [/^100% of the browser’s requests failed/, failsAlways],
  allFailAtHop: [
    /^100% of the (?:calls|requests) .*fail/,
    (cluster) => failsAtHop(cluster, observedFrom),
  ],
  allSucceed: [
    /100% of them get a 2xx response/,
    (cluster) => endlessLoad(cluster)!.results.every((r) => r.status === 200 || r.recent === 0),
  ],
  noReadyPods: [/Service (\S+) fail\. The Service has no ready Pods/, hasNoReadyPods],
  noEndpoint: [/The Service (\S+) has no ready endpoint/, hasNoReadyPods],
  poweredOff: [
    /fail at (.*?)\. (?:That node is|Those nodes are) powered off/,
    (cluster, names) => names.split(', ').every((name) => isOff(cluster, name)),
  ],
});

/** Returns the claims that a sentence makes, and whether each is true of the cluster. */
export function checkClaims(cluster: Cluster, sentence: string, observedFrom: number) {
  return Object.entries(claimsSince(observedFrom)).flatMap(([claim, [words, holds]]) => {
    const found = words.exec(plainText(sentence));
    return found ? { claim, holds: holds(cluster, ...found.slice(1)) } : [];
  });
}
