import type { Pod } from '../../api/core/pod/fields.ts';
import type { Service } from '../../api/core/service/fields.ts';

/** Services with fewer Pods are not worth the memory. */
const PODS_MIN = 50;

/** Keeps a value for each Pod of a large Service, so that a sync computes only what changed. */
export class PodMemo<V> {
  readonly #services = new WeakMap<Service, WeakMap<Pod, V>>();

  /** Returns the values of this version of a Service; undefined for a small one. */
  of(service: Service, pods: readonly Pod[]): WeakMap<Pod, V> | undefined {
    if (pods.length < PODS_MIN) return undefined;
    if (!this.#services.has(service)) this.#services.set(service, new WeakMap());
    return this.#services.get(service);
  }
}
