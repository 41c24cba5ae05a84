import type { FieldPath } from './problems.ts';

/**
 * Steps of a field path as the API server writes it: `spec.containers[0].ports[1].containerPort`,
 * `metadata.annotations[a.b/c]`, `data[key]`.
 */
export function fieldPathSteps(path: string): FieldPath {
  const steps: (string | number)[] = [];
  for (const m of path.matchAll(/\[([^\]]*)\]|([^.[\]]+)/g)) {
    if (m[2] !== undefined) steps.push(m[2]);
    else steps.push(/^\d+$/.test(m[1]!) ? Number(m[1]) : m[1]!.replace(/^"|"$/g, ''));
  }
  return steps;
}
