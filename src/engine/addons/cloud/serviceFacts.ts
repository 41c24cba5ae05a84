import type { Service } from '../../api/core/service/fields.ts';

/**
 * Finalizer that keeps a deleted Service until its load balancer is gone.
 * Models: cloud-provider service/helpers
 */
export const FINALIZER = 'service.kubernetes.io/load-balancer-cleanup';

/** Whether the default implementation is to give a Service a load balancer. */
export function wantsBalancer({ metadata, spec }: Service): boolean {
  const own = spec?.type === 'LoadBalancer' && spec.loadBalancerClass === undefined;
  return own && metadata?.deletionTimestamp === undefined;
}

export function isHeld(s: Service): boolean {
  return s.metadata?.finalizers?.includes(FINALIZER) ?? false;
}

/**
 * Returns the Service fields whose change requires an update of the load balancer.
 * Models: service controller needsUpdate
 */
export function balancerSpec({ metadata, spec }: Service): string {
  const { type, ports, loadBalancerIP, loadBalancerSourceRanges, externalIPs } = spec ?? {};
  const { sessionAffinity, externalTrafficPolicy, healthCheckNodePort } = spec ?? {};
  const own = [type, ports, loadBalancerIP, loadBalancerSourceRanges, externalIPs];
  const how = [sessionAffinity, externalTrafficPolicy, healthCheckNodePort];
  return JSON.stringify([metadata?.uid, metadata?.annotations, own, how]);
}
