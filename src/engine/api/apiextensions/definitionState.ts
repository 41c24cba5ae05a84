import type { Definition } from './customresourcedefinition/fields.ts';

/** Returns the version in which a definition's objects are stored. */
export function storageVersion(d: Definition): string {
  return d.spec?.versions?.find((v) => v.storage)?.name ?? '';
}

/** Whether a definition is established, so that its resource is served. */
export function isEstablished(d: Definition): boolean {
  const conditions = d.status?.conditions ?? [];
  return conditions.some((c) => c.type === 'Established' && c.status === 'True');
}
