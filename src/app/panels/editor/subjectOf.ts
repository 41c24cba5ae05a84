/** Kinds that can be a manifest's main object, in order of priority. */
const SUBJECTS = ['Pod', 'Deployment', 'StatefulSet', 'DaemonSet', 'ReplicaSet', 'Job', 'CronJob'];

/** Returns the key of a manifest's main object, or '' if there are no objects. */
export function subjectOf(keys: readonly string[]): string {
  for (const kind of SUBJECTS) {
    const key = keys.find((k) => k.startsWith(`${kind}/`));
    if (key !== undefined) return key;
  }
  return keys[0] ?? '';
}
