import { WORKLOAD_RESOURCES } from '../../../engine/api/helpers/podTemplate.ts';
import type { AppNamespace } from '../../../protocol/application.ts';
import type { Stored } from '../../read/ObjectSource.ts';
import { gatewayApiFacts } from '../gateway/gatewayFacts.ts';
import { gatewayBehind } from '../gateway/gatewayObjects.ts';
import type { ClusterIndex } from '../../read/ClusterIndex.ts';
import { entranceFacts } from './entranceFacts.ts';
import { isSystemNamespace } from '../../../protocol/isSystemNamespace.ts';
import { serviceFacts } from './serviceFacts.ts';
import { shelfFacts } from './shelfFacts.ts';
import type { Workload } from '../../read/Workload.ts';
import { inOrder, workloadsIn } from '../../read/Workload.ts';
import { workloadOf } from '../../read/workloadOf.ts';
import { workloadFacts } from './workloadFacts.ts';

/** Names of workloads that a folded Namespace shows. */
const NAMES_MAX = 8;

const FOLDED = { complete: false, entrances: [], services: [], workloads: [], shelf: [] } as const;

/** Returns a Namespace's workloads without reading its Pods, so without those that have no owner. */
function controllersIn({ objects }: ClusterIndex, namespace: string): readonly Stored[] {
  return inOrder(objects, namespace, ...WORKLOAD_RESOURCES.values()).filter(
    (o) => workloadOf(objects, o) === o,
  );
}

function summaryOf(index: ClusterIndex, name: string, workloads: readonly Stored[]) {
  const all = index.objects.count('pods', name);
  const ready = all - (index.unreadyIn.get(name) ?? 0);
  const pods = all - (index.completedIn.get(name) ?? 0);
  return {
    name,
    system: isSystemNamespace(name),
    totals: { workloads: workloads.length, pods, ready },
    names: workloads
      .toSorted((a, b) => Number(a.kind === 'Pod') - Number(b.kind === 'Pod'))
      .slice(0, NAMES_MAX)
      .map((o) => o.metadata?.name ?? ''),
  };
}

/** Leaves out the Deployments and Services that do the work of Gateways. */
function withoutProxies(ns: AppNamespace, own: readonly Workload[]): AppNamespace {
  const hidden = new Set(ns.gatewayApi?.gateways.flatMap((g) => g.proxy));
  const isProxy = (key: string): boolean =>
    own.some((w) => w.key === key && gatewayBehind(w.object) !== '');
  const proxies = ns.workloads.filter((w) => isProxy(w.key));
  const pods = proxies.flatMap((w) => w.pods);
  return {
    ...ns,
    totals: {
      workloads: ns.totals.workloads - proxies.length,
      pods: ns.totals.pods - pods.length,
      ready: ns.totals.ready - pods.filter((pod) => pod.class === 'good').length,
    },
    names: ns.names.filter((name) => !proxies.some((w) => w.name === name)),
    workloads: ns.workloads.filter((w) => !proxies.includes(w)),
    services: ns.services.filter((s) => !hidden.has(s.key) || !s.workloads.every(isProxy)),
  };
}

function isEmpty({ totals, entrances, services, shelf, gatewayApi }: AppNamespace): boolean {
  if (gatewayApi) return false;
  return totals.workloads + totals.pods + entrances.length + services.length + shelf.length === 0;
}

/**
 * Returns the Namespaces that the view Application draws, and the workloads whose calls it draws. System
 * Namespaces, and all those of a large cluster, have only their totals unless they are in `open`.
 */
export function applicationOf(index: ClusterIndex, open: readonly string[]) {
  const { objects } = index;
  const { isLarge: large, gaps } = index.source;
  const names = inOrder(objects, '', 'namespaces').map((o) => o.metadata?.name ?? '');
  const isComplete = (name: string): boolean =>
    open.includes(name) || (!large && !isSystemNamespace(name));
  const read = new Map<string, readonly Workload[]>(
    names.filter((n) => !large || isComplete(n)).map((n) => [n, workloadsIn(objects, n)]),
  );
  const all = [...read.values()].flat();
  const namespaces = names.map((name): AppNamespace => {
    const own = read.get(name);
    const summary = summaryOf(index, name, own?.map((w) => w.object) ?? controllersIn(index, name));
    if (!own || !isComplete(name)) return { ...summary, ...FOLDED };
    const gatewayApi = gatewayApiFacts(objects, name);
    const ns = {
      ...summary,
      complete: true,
      entrances: entranceFacts(index, name),
      services: serviceFacts(index, name, own),
      workloads: workloadFacts(index, name, all),
      shelf: shelfFacts(objects, name),
      ...(gaps && {
        unknownKinds: objects.kinds.flatMap(({ kind }) => (gaps.hides(kind, name) ? kind : [])),
      }),
    };
    return gatewayApi ? withoutProxies({ ...ns, gatewayApi }, own) : ns;
  });
  const callers = all.filter((w) => isComplete(w.namespace) && !gatewayBehind(w.object));
  return { namespaces: namespaces.filter((n) => !isEmpty(n)), callers };
}
