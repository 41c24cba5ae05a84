import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import { parseRfc3339 } from '../../../engine/sim/rfc3339.ts';

/** Returns a timestamp of the API in µs; 0 without one. */
export function timeOf(text: string | undefined): number {
  return parseRfc3339(text ?? '') ?? 0;
}

/** Returns the second in which a manager last changed a field of an object, µs. */
export function writtenAt({ metadata }: KubeObject): number {
  const times = (metadata?.managedFields ?? []).map((entry) => timeOf(entry.time));
  return Math.max(timeOf(metadata?.creationTimestamp), ...times);
}

/** Like `writtenAt`, without the changes of its status. */
export function editedAt({ metadata }: KubeObject): number {
  const managedFields = metadata?.managedFields?.filter((e) => e.subresource !== 'status') ?? [];
  return writtenAt({ metadata: { ...metadata, managedFields } });
}
