import type { Service } from '../../api/core/service/fields.ts';

const ANNOTATIONS = [
  'service.kubernetes.io/topology-aware-hints',
  'service.kubernetes.io/topology-mode',
];

/** Returns the annotation that enables topology aware routing. Models: endpointslice/utils.go hintsEnabled */
export function topologyAnnotation(s: Service): string | undefined {
  const all = s.metadata?.annotations;
  const name = ANNOTATIONS.find((a) => all?.[a] !== undefined);
  return name && /^[Aa]uto$/.test(all![name]!) ? name : undefined;
}

/** Whether a Service enables topology aware routing. */
export function isTopologyAware(s: Service): boolean {
  return topologyAnnotation(s) !== undefined;
}
