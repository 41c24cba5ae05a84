import type { Service } from '../../../engine/api/core/service/fields.ts';
import type { EndpointSlice } from '../../../engine/api/discovery/endpointslice/fields.ts';
import type { Cluster } from '../../../engine/Cluster.ts';
import { isOwn } from '../../../engine/network/path/ownAddresses.ts';
import { SERVICE_NAME } from '../../../engine/network/rules/model/EndpointInfo.ts';
import { hostPort } from '../../../engine/network/rules/model/ipFamily.ts';
import type { PathBackend, PathNode, PathParty } from '../../../protocol/requestPath.ts';
import { workloadName } from '../../read/workloadOf.ts';
import { storedObjects } from '../../simulated/EtcdSource.ts';
import type { StoredObjects } from '../../read/StoredObjects.ts';

interface Conditioned {
  readonly status?: { readonly conditions?: readonly { type?: string; status?: string }[] };
}

/** Finds the Services, Pods and nodes that a request's addresses belong to. */
export class Directory {
  readonly #cluster: Cluster;
  readonly #objects: StoredObjects;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    this.#objects = storedObjects(cluster);
  }

  services(): readonly Service[] {
    return this.#objects.list('services') as readonly Service[];
  }

  service(key: string): Service | undefined {
    return this.#objects.get(`Service/${key}`) as Service | undefined;
  }

  node(name: string): PathNode {
    const { status } = (this.#objects.get(`Node/${name}`) ?? {}) as Conditioned;
    const ready = status?.conditions?.find((c) => c.type === 'Ready')?.status === 'True';
    return { name, ip: this.#cluster.fabric.byName(name)?.ip ?? '', ready };
  }

  /** Returns whether an address is that of one of a node's own interfaces. */
  isOfNode(node: string, ip: string): boolean {
    const { fabric } = this.#cluster;
    const machine = fabric.byName(node);
    return machine !== undefined && isOwn(fabric, machine, ip);
  }

  /** Returns the Pod `namespace/name`, and its node. */
  pod(key: string): { readonly party: PathParty; readonly node: string } | undefined {
    const pod = this.#objects.get(`Pod/${key}`);
    if (!pod) return undefined;
    const { namespace = '', name = '' } = pod.metadata ?? {};
    const ip = (pod as { status?: { podIP?: string } }).status?.podIP ?? '';
    const party = {
      namespace,
      name,
      workload: workloadName(this.#objects, pod),
      ip,
    };
    return { party, node: pod.spec?.nodeName ?? '' };
  }

  /** Returns the Pod that has an address on a node, or else the bare address. */
  partyAt(node: string, ip: string): PathParty {
    const runtime = this.#cluster.runtimes.find((r) => r.machine === node);
    const pod = runtime?.containerd.state.pods.values().find((p) => p.sandboxes[0]?.ip === ip);
    return this.pod(pod?.key ?? '')?.party ?? { namespace: '', name: ip, workload: '', ip };
  }

  /** Returns a Service port's ready endpoints by `IP:port`; none is eligible yet. */
  endpoints({ metadata }: Service, portName: string): Map<string, PathBackend> {
    const found = new Map<string, PathBackend>();
    const slices = this.#objects.list('endpointslices', metadata?.namespace) as EndpointSlice[];
    for (const slice of slices) {
      if (slice.metadata?.labels?.[SERVICE_NAME] !== metadata?.name) continue;
      const port = slice.ports?.find((p) => (p.name ?? '') === portName)?.port;
      for (const { addresses, conditions, targetRef, nodeName } of slice.endpoints ?? []) {
        if (port === undefined || conditions?.ready === false) continue;
        const address = hostPort(addresses?.[0] ?? '', port);
        const party = this.pod(`${targetRef?.namespace}/${targetRef?.name}`)?.party;
        const node = this.node(nodeName ?? '');
        found.set(
          address,
          party
            ? { ...party, address, node, ready: true, eligible: false }
            : this.backendAt(address),
        );
      }
    }
    return found;
  }

  /** Returns the backend at `IP:port`, which no EndpointSlice needs to list. */
  backendAt(address: string): PathBackend {
    const ip = address.slice(0, address.lastIndexOf(':'));
    const { fabric } = this.#cluster;
    const node = (fabric.byNodeIP(ip) ?? fabric.byPodIP(ip))?.name ?? '';
    return {
      ...this.partyAt(node, ip),
      address,
      node: this.node(node),
      ready: false,
      eligible: false,
    };
  }
}
