import type { Service } from '../../../engine/api/core/service/fields.ts';
import type { EndpointSlice } from '../../../engine/api/discovery/endpointslice/fields.ts';
import { hasLabels } from '../../../engine/api/helpers/labelSelector.ts';
import { WORKLOAD_RESOURCES } from '../../../engine/api/helpers/podTemplate.ts';
import { selectedWorkloads } from './selectedWorkloads.ts';
import type { WorkloadObject } from './WorkloadSubject.ts';
import { WorkloadSubject } from './WorkloadSubject.ts';
import { Subject } from './Subject.ts';

/** Labels that controllers add to the Pods of a template. */
const ADDED =
  /^(?:statefulset\.kubernetes\.io|apps\.kubernetes\.io|batch\.kubernetes\.io)\/|-hash$|^job-name$/;

/** The key of the Service that resolves names for Pods. */
export const DNS_SERVICE = 'Service/kube-system/kube-dns';

/** A Service with the workloads behind it. */
export class ServiceSubject extends Subject<Service> {
  readonly spec = this.object.spec ?? {};
  /** Is empty if the Service does not select Pods. */
  readonly selector = this.spec.type === 'ExternalName' ? {} : (this.spec.selector ?? {});
  /** Whether kube-proxy translates its ports. */
  readonly isProxied = this.spec.type !== 'ExternalName' && this.spec.clusterIP !== 'None';
  #workloads: readonly WorkloadSubject[] | undefined;

  /** The workloads whose template matches the selector, also those without Pods. */
  get workloads(): readonly WorkloadSubject[] {
    return (this.#workloads ??= this.selectedIn(this.namespace));
  }

  /** Whether it has a selector that matches neither a template nor a Pod. */
  get selectsNothing(): boolean {
    if (this.#templateLabels().length === 0 || this.workloads.length > 0) return false;
    const slices = this.evidence.ownedBy<EndpointSlice>(this.object, 'EndpointSlice');
    // A label may have been added to Pods only.
    const isSelected = (name?: string): boolean =>
      hasLabels(this.selector, this.evidence.get(this.keyOf('Pod', name))?.metadata?.labels);
    return !slices.some((slice) => slice.endpoints?.some((e) => isSelected(e.targetRef?.name)));
  }

  /** Returns the workloads of a Namespace that the selector matches. */
  selectedIn(namespace: string): readonly WorkloadSubject[] {
    const labels = this.#templateLabels();
    if (labels.length === 0) return [];
    return selectedWorkloads(this.evidence, namespace, { matchLabels: Object.fromEntries(labels) });
  }

  /** Returns the workload that has the Service's name. */
  namesake(): WorkloadSubject | undefined {
    const [found] = [...WORKLOAD_RESOURCES.keys(), 'Pod'].flatMap(
      (kind) => this.evidence.get<WorkloadObject>(this.keyOf(kind, this.name)) ?? [],
    );
    return found && new WorkloadSubject(this.evidence, found);
  }

  override next(): readonly string[] {
    const behind = this.selectsNothing ? [this.namesake() ?? []].flat() : this.workloads;
    return behind.map((w) => w.key);
  }

  #templateLabels(): readonly (readonly [string, string])[] {
    return Object.entries(this.selector).filter(([key]) => !ADDED.test(key));
  }
}
