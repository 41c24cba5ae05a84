import type { Pod } from '../../engine/api/core/pod/fields.ts';
import type { ServiceSpec } from '../../engine/api/core/service/fields.ts';

/** Returns the ports of a Pod to which a Service sends, as numbers. */
export function targetPortsIn({ ports = [] }: ServiceSpec, pod: Pod): readonly number[] {
  const declared = (pod.spec?.containers ?? []).flatMap((c) => c.ports ?? []);
  const numbers = ports.flatMap(({ port = 0, targetPort = port }) =>
    typeof targetPort === 'number'
      ? targetPort
      : (declared.find((p) => p.name === targetPort)?.containerPort ?? []),
  );
  return [...new Set(numbers)];
}
