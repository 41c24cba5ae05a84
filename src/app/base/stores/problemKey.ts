import type { Finding } from '../../../protocol/problems.ts';

/** Identifies a problem while its sentence and its number change. */
export function problemKey({ id, object, field, at, other }: Finding): string {
  return [id, object, field.join('.'), at, other].join(' ');
}

/** Returns whether a problem concerns an object, a Pod, a component or its node. */
export function isAbout({ object, at, pods, component }: Finding, key: string): boolean {
  if (component && key === `Node/${at.split('/')[0]}`) return true;
  return object === key || at === key || pods.includes(key);
}
