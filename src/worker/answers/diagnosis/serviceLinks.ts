import type { Service } from '../../../engine/api/core/service/fields.ts';
import { serviceVariables } from '../../../engine/api/core/service/serviceVariables.ts';
import type { WorkloadSubject } from './WorkloadSubject.ts';

/** A variable that a Service adds to containers. */
export interface ServiceLink {
  readonly name: string;
  readonly value: string;
  /** The name of the Service. */
  readonly service: string;
}

/** Returns the variables that Services would give a new container of a workload. */
export function serviceLinks({
  evidence,
  namespace,
  spec,
}: WorkloadSubject): readonly ServiceLink[] {
  const own = spec.enableServiceLinks === false ? [] : evidence.list<Service>('Service', namespace);
  const api = evidence.get<Service>('Service/default/kubernetes');
  return [...(api ? [api] : []), ...own].flatMap((s) =>
    Object.entries(serviceVariables(s)).map(([name, value]) => ({
      name,
      value,
      service: s.metadata?.name ?? '',
    })),
  );
}
