import type { Service } from '../../api/core/service/fields.ts';

const ANNOTATIONS = [
  'service.kubernetes.io/topology-aware-hints',
  'service.kubernetes.io/topology-mode',
];

/** Whether a Service enables topology aware routing. Models: endpointslice/utils.go hintsEnabled */
export function isTopologyAware(s: Service): boolean {
  const all = s.metadata?.annotations;
  const value = ANNOTATIONS.map((a) => all?.[a]).find((v) => v !== undefined);
  return value === 'Auto' || value === 'auto';
}
