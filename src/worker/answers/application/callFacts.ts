import type { AppCall } from '../../../protocol/application.ts';
import type { ClusterIndex } from '../../read/ClusterIndex.ts';
import { selectsPod } from '../../read/podSelector.ts';
import { droppedCall } from '../reach/droppedCall.ts';
import { namedHosts } from './namedHosts.ts';
import { API_SERVICE } from './serviceFacts.ts';
import { calledServices } from './serviceNamed.ts';
import type { Workload } from '../../read/Workload.ts';

/** Returns the Services that workloads name or have connected to. Failed attempts are left out. */
export function callFacts(index: ClusterIndex, workloads: readonly Workload[]): readonly AppCall[] {
  const { objects, internals } = index;
  const calls = new Map<string, AppCall>();
  for (const { key: from, namespace, template } of workloads) {
    for (const { service, where } of namedHosts(objects, namespace, template.spec)) {
      const id = `${from} ${service}`;
      if (service === '' || calls.has(id)) continue;
      const isOwn =
        service.startsWith(`Service/${namespace}/`) && selectsPod(objects.get(service)!, template);
      const namedIn = where.slice(where.lastIndexOf('/') + 1);
      if (!isOwn) calls.set(id, { from, service, namedIn, first: 0, last: 0 });
    }
  }
  const uids = new Set(workloads.map((w) => w.object.metadata?.uid));
  const serviceOf = calledServices(objects);
  const accepted = (internals?.calls.all() ?? []).filter(
    (c) => c.end === 'accepted' && uids.has(c.workloadUid),
  );
  for (const call of accepted.sort((a, b) => a.first - b.first)) {
    const service = serviceOf(call);
    const id = `${call.workload} ${service}`;
    const { namedIn = '', first = 0, last = 0 } = calls.get(id) ?? {};
    const times = { first: first || call.first, last: Math.max(last, call.last) };
    if (service !== '') calls.set(id, { from: call.workload, service, namedIn, ...times });
  }
  const drawn = [...calls.values()].filter((c) => c.service !== API_SERVICE);
  if (objects.list('networkpolicies').length === 0) return drawn;
  return drawn.map((call) => {
    const dropped = droppedCall(index, call, workloads);
    return dropped ? { ...call, dropped } : call;
  });
}
