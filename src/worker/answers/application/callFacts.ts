import { lookupIn } from '../../../engine/runtime/calls/ObjectLookup.ts';
import { isLocalhost } from '../../../engine/runtime/calls/mentions.ts';
import type { NamedHost } from '../../../engine/runtime/calls/namedHosts.ts';
import { SERVICE_SUFFIX } from '../../../engine/runtime/calls/serviceNamed.ts';
import type { AppCall } from '../../../protocol/application.ts';
import type { ClusterIndex } from '../../read/ClusterIndex.ts';
import { selectsPod } from '../../read/podSelector.ts';
import { droppedCall } from '../reach/droppedCall.ts';
import { namedHosts } from '../../../engine/runtime/calls/namedHosts.ts';
import { API_SERVICE } from './serviceFacts.ts';
import { calledServices } from './calledServices.ts';
import type { Workload } from '../../read/Workload.ts';

/** Returns whether a host may be a Service that the source may not read. */
function isUnseen({ source }: ClusterIndex, { host, service }: NamedHost, own: string): boolean {
  const namespace = host.replace(SERVICE_SUFFIX, '').split('.').slice(1).at(-1) ?? own;
  return service === '' && source.gaps?.hides('Service', namespace) === true;
}

/** Returns the end of a call to a host that is no Service. That of a Secret stays hidden, and so does a word in a file that means nothing. */
function looseCall({ host, how, holder, meant, calledPort }: NamedHost, namespace: string) {
  const isCalled = calledPort > 0;
  if (holder.startsWith('Secret/') || (!isCalled && (how === 'file' || isLocalhost(host))))
    return undefined;
  return {
    service: `Service/${namespace}/${host}`,
    missing: { isCalled, meant: meant?.object ?? '' },
  };
}

/** Returns the hosts that workloads name, and the Services that they have connected to. Failed attempts are left out. */
export function callFacts(index: ClusterIndex, workloads: readonly Workload[]): readonly AppCall[] {
  const { objects, internals } = index;
  const calls = new Map<string, AppCall>();
  const lookup = {
    ...lookupIn(objects),
    describedImage: (image: string) => internals?.describedImage(image),
  };
  for (const { key: from, namespace, template } of workloads) {
    for (const named of namedHosts(lookup, namespace, template)) {
      // A visitor's browser makes this call, and cannot reach the Service.
      if (named.doubt === 'browser' && named.service !== '') continue;
      const call = named.service === '' ? looseCall(named, namespace) : { service: named.service };
      const id = `${from} ${call?.service}`;
      if (!call || calls.has(id) || isUnseen(index, named, namespace)) continue;
      const own = named.service.startsWith(`Service/${namespace}/`) && objects.get(named.service);
      const namedIn = named.where.slice(named.where.lastIndexOf('/') + 1);
      if (!own || !selectsPod(own, template))
        calls.set(id, { from, ...call, namedIn, first: 0, last: 0 });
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
