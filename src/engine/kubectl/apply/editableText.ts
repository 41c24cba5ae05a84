import type { KubeObject } from '../../api/meta/ObjectMeta.ts';
import { withoutLastApplied } from './lastApplied.ts';
import { goYaml } from '../../go/yaml/goYaml.ts';

const SERVERS_OWN = ['creationTimestamp', 'generation', 'managedFields', 'resourceVersion', 'uid'];

/** Marks a copy of a stored object. Apply compares it with the live object, not the last manifest. */
export const EDIT_HEADER = '# kubectl edit: Apply saves\n# changes and removals.\n';

/** Returns an object as YAML for editing. */
export function editableText(o: KubeObject): string {
  return goYaml(editable(o));
}

/** Returns an object without the fields that only the cluster writes. */
export function editable(o: KubeObject): KubeObject {
  const { status: _, ...rest } = withoutLastApplied(o) as KubeObject & { status?: unknown };
  const own = Object.entries(rest.metadata ?? {}).filter(([name, value]) => {
    const empty = name === 'annotations' && Object.keys(value as object).length === 0;
    return !SERVERS_OWN.includes(name) && !empty;
  });
  return { ...rest, metadata: Object.fromEntries(own) };
}
