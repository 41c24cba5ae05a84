import type { Container } from '../../../engine/api/core/pod/containerFields.ts';
import type { Pod, PodSpec } from '../../../engine/api/core/pod/fields.ts';
import { containerNamed } from '../../../engine/kubelet/podSpec.ts';
import { equalJson } from '../../../engine/go/json/jsonValue.ts';

/** The fields of a container that admission leaves as they are. */
const COPIED = [
  'image',
  'command',
  'args',
  'env',
  'envFrom',
  'securityContext',
  'startupProbe',
  'livenessProbe',
  'readinessProbe',
] as const;

function hasContainer(pod: Pod, wanted: Container): boolean {
  const own: Container | undefined = containerNamed(pod, wanted.name ?? '');
  const hasAmounts = (side: 'requests' | 'limits'): boolean =>
    Object.entries(wanted.resources?.[side] ?? {}).every(
      ([resource, amount]) => own?.resources?.[side]?.[resource] === amount,
    );
  return (
    COPIED.every((field) => equalJson(own?.[field], wanted[field])) &&
    hasAmounts('requests') &&
    hasAmounts('limits')
  );
}

/** Returns whether a Pod has the settings of a template that decide where and whether it runs. */
export function matchesTemplate(pod: Pod, template: PodSpec): boolean {
  const { spec = {} } = pod;
  const hasAll = (list: 'volumes' | 'tolerations' | 'imagePullSecrets'): boolean =>
    (template[list] ?? []).every((item) => spec[list]?.some((own) => equalJson(own, item)));
  return (
    [...(template.initContainers ?? []), ...(template.containers ?? [])].every((container) =>
      hasContainer(pod, container),
    ) &&
    (['nodeSelector', 'affinity', 'securityContext'] as const).every((field) =>
      equalJson(spec[field], template[field]),
    ) &&
    (['volumes', 'tolerations', 'imagePullSecrets'] as const).every(hasAll)
  );
}
