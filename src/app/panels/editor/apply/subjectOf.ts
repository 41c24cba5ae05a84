/** Kinds that can be a manifest's main object, in order of priority. */
const SUBJECTS = ['Pod', 'Deployment', 'StatefulSet', 'DaemonSet', 'ReplicaSet', 'Job', 'CronJob'];

/** Returns the key of a manifest's main workload. */
export function workloadOf(keys: readonly string[]): string | undefined {
  return SUBJECTS.flatMap((kind) => keys.filter((key) => key.startsWith(`${kind}/`)))[0];
}

/** Returns the key of a manifest's main object, or '' if there are no objects. */
export function subjectOf(keys: readonly string[]): string {
  return workloadOf(keys) ?? keys[0] ?? '';
}
