import type { KubeObject } from '../../../../engine/api/meta/ObjectMeta.ts';
import { shellWord } from '../../../../engine/shell/text/quoting.ts';
import { maybeMap } from '../../../../clients/kubectl/print/read.ts';

/**
 * Returns the command that rolls back a workload's release, if Helm was the last to write its Pod template.
 * `kubectl rollout undo` would take over Helm's fields, and Helm's next change would conflict.
 */
export function helmRollback(
  workload: KubeObject | undefined,
  currentNamespace: string,
): string | undefined {
  const { annotations = {}, managedFields = [] } = workload?.metadata ?? {};
  const release = annotations['meta.helm.sh/release-name'];
  const last = managedFields
    .filter((entry) => maybeMap(entry, 'fieldsV1.f:spec.f:template'))
    .toSorted((one, other) => (one.time ?? '').localeCompare(other.time ?? ''))
    .at(-1);
  if (!release || last?.manager !== 'helm') return undefined;
  const namespace = annotations['meta.helm.sh/release-namespace'] ?? currentNamespace;
  const place = namespace === currentNamespace ? '' : ` -n ${shellWord(namespace)}`;
  return `helm rollback ${shellWord(release)}${place}`;
}
