import { templateOf } from '../../../engine/api/helpers/podTemplate.ts';
import { containerNamed } from '../../../engine/kubelet/podSpec.ts';
import { dataOf } from '../../../engine/kubelet/references.ts';
import type { WrittenField } from '../../../protocol/effects.ts';
import type { Stored } from '../../read/ObjectSource.ts';
import { HIDDEN, VALUE_MAX } from '../../read/writtenFields.ts';
import type { Snapshot } from './Snapshot.ts';

/** Captures the container, the variable, and whether the field is its value or a part of `valueFrom`. */
const VARIABLE = /ontainers\[([^\]]+)\]\.env\[([^\]]+)\]\.(value$|valueFrom\.)/;

/** Returns the value that a container gets through `envFrom`. Of several sources, the last one counts. */
function suppliedValue(objects: Snapshot, object: Stored, container: string, name: string) {
  const { envFrom = [] } = containerNamed(templateOf(object) ?? {}, container) ?? {};
  for (const { prefix = '', configMapRef, secretRef } of envFrom.toReversed()) {
    const place = `${object.metadata?.namespace}/${(configMapRef ?? secretRef)?.name}`;
    const source = objects.get(configMapRef ? 'configmaps' : 'secrets', place);
    const value = name.startsWith(prefix)
      ? dataOf(source).get(name.slice(prefix.length))
      : undefined;
    if (value !== undefined) return secretRef ? HIDDEN : value.slice(0, VALUE_MAX);
  }
  return undefined;
}

/** Corrects the fields of variables that now come from elsewhere, so that they do not look lost. */
export function withMovedVariables(
  objects: Snapshot,
  object: Stored,
  fields: readonly WrittenField[],
): readonly WrittenField[] {
  return fields.flatMap((field) => {
    const [, container = '', name, part] = VARIABLE.exec(field.path) ?? [];
    if (name === undefined || field.after !== undefined) return field;
    const { env = [] } = containerNamed(templateOf(object) ?? {}, container) ?? {};
    const own = env.find((variable) => variable.name === name);
    // The new source has a field of its own in the list.
    if (own) return (part === 'value' ? own.valueFrom : own.value) ? [] : field;
    const after = suppliedValue(objects, object, container, name);
    if (after === undefined) return field;
    return part === 'value' && after !== field.before ? { ...field, after } : [];
  });
}
