import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import type { Service } from '../../../engine/api/core/service/fields.ts';
import { hasLabels } from '../../../engine/api/helpers/labelSelector.ts';
import { isPodReady } from '../../../engine/controllers/common/podCondition.ts';
import { isPodTerminal } from '../../../engine/controllers/common/pods.ts';
import { memoize } from '../../../engine/sim/memoize.ts';
import type { StoredObjects } from '../../read/StoredObjects.ts';
import { objectKey } from '../../read/StoredObjects.ts';
import type { RecentCall } from '../../simulated/RecentCalls.ts';
import { calledServices } from '../application/calledServices.ts';
import { gatewayBehind } from '../gateway/gatewayObjects.ts';

function lacksReadyPods(objects: StoredObjects, key: string): boolean {
  const { metadata, spec } = (objects.get(key) ?? {}) as Service;
  const selector = spec?.type === 'ExternalName' ? undefined : spec?.selector;
  if (!selector) return false;
  return !(objects.list('pods') as readonly Pod[]).some(
    (pod) =>
      pod.metadata?.namespace === metadata?.namespace &&
      hasLabels(selector, pod.metadata?.labels) &&
      isPodReady(pod) &&
      !pod.metadata?.deletionTimestamp,
  );
}

/** Finds the Pods and Services that have an address. */
export class Addresses {
  readonly #pods = new Map<string, string>();
  readonly #terminating = new Set<string>();
  readonly #nodePorts = new Map<number, string>();
  /** By `IP:port`, since an external IP may be that of a node. */
  readonly #external = new Map<string, string>();
  /** The Gateways, by the keys of their Services. */
  readonly gateways = new Map<string, string>();
  /** Returns whether a key names a Service whose selector matches no ready Pod. */
  readonly isEmpty: (key: string) => boolean;
  readonly #called: ReturnType<typeof calledServices>;

  constructor(objects: StoredObjects) {
    for (const o of objects.list('pods')) {
      const { spec, status } = o as Pod;
      const isOwn = !spec?.hostNetwork && !isPodTerminal(o as Pod);
      if (status?.podIP && isOwn) this.#pods.set(status.podIP, objectKey(o));
      if (o.metadata?.deletionTimestamp) this.#terminating.add(objectKey(o));
    }
    for (const o of objects.list('services')) {
      if (gatewayBehind(o)) this.gateways.set(objectKey(o), gatewayBehind(o));
      const { ports = [], externalIPs = [] } = (o as Service).spec ?? {};
      for (const { nodePort, port } of ports) {
        if (nodePort) this.#nodePorts.set(nodePort, objectKey(o));
        for (const ip of externalIPs) this.#external.set(`${ip}:${port}`, objectKey(o));
      }
    }
    this.#called = calledServices(objects);
    this.isEmpty = memoize((key) => key.startsWith('Service/') && lacksReadyPods(objects, key));
  }

  pod(ip: string): string {
    return this.#pods.get(ip) ?? '';
  }

  /** Returns whether the Pod that had an address is terminating or deleted. */
  isGone(ip: string): boolean {
    return !this.#pods.has(ip) || this.#terminating.has(this.pod(ip));
  }

  service(call: Pick<RecentCall, 'ip' | 'port' | 'name'>): string {
    const { ip, port } = call;
    return (
      this.#called(call) || (this.#external.get(`${ip}:${port}`) ?? this.#nodePorts.get(port) ?? '')
    );
  }
}
