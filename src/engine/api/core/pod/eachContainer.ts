import type { Container } from './containerFields.ts';
import type { PodSpec } from './fields.ts';

/** Calls `f` for every container of a Pod with its path. */
export function eachContainer(
  spec: PodSpec,
  path: string,
  f: (c: Container, at: string) => void,
): void {
  spec.initContainers?.forEach((c, i) => f(c, `${path}.initContainers[${i}]`));
  spec.containers?.forEach((c, i) => f(c, `${path}.containers[${i}]`));
  spec.ephemeralContainers?.forEach((c, i) => f(c, `${path}.ephemeralContainers[${i}]`));
}
