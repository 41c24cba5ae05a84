import { isMap } from '../../../../../engine/go/json/jsonValue.ts';
import { valueAt } from '../../../../../clients/kubectl/apply/editManifest.ts';
import { fieldPlace } from '../../../../../clients/kubectl/apply/fieldPlace.ts';
import { kindAndName } from '../../../../../protocol/keys.ts';
import type { FieldPath } from '../../../../../protocol/problems.ts';
import type { Change, Edit, EditedFile } from './Edit.ts';

const NAMED_MAX = 3;
const VALUE_MAX = 30;

/** These names say little without the field that they are in. */
const VAGUE = new Set(['cpu', 'memory', 'seconds', 'path', 'port', 'value', 'name', 'type']);

/** Returns whether a value is short enough for a heading or a button. */
export const isQuotable = (value: unknown): value is string | number | boolean =>
  typeof value !== 'object' &&
  JSON.stringify(value).length <= VALUE_MAX &&
  !(typeof value === 'string' && value.includes('\n'));

function describeChange(change: Change, { applied }: Edit): string {
  const { object, path } = change;
  const fields = path.filter((step) => typeof step === 'string');
  const name =
    fields.slice(VAGUE.has(fields.at(-1) ?? '') ? -2 : -1).join('.') || kindAndName(object);
  if (change.op === 'remove') return `− ${name}`;
  const { value } = change;
  const old = valueAt(applied.get(object), path);
  const shows = !object.startsWith('Secret/') && isQuotable(value);
  if (old !== undefined) return shows && isQuotable(old) ? `${name}: ${old} → ${value}` : name;
  if (shows) return `+ ${name}: ${value}`;
  const inner = isMap(value) && !name.endsWith('Probe') ? Object.keys(value) : [];
  return inner.length === 1 ? `+ ${name}.${inner[0]}` : `+ ${name}`;
}

/** Returns an edit in one line, without the values of Secrets: `+ startupProbe, replicas: 2 → 3`. */
export function changeText(edit: Edit): string {
  const texts = [...new Set(edit.changes.map((change) => describeChange(change, edit)))];
  return (texts.length > NAMED_MAX ? [...texts.slice(0, NAMED_MAX), '…'] : texts).join(', ');
}

function pathsIn(value: unknown, path: FieldPath): FieldPath[] {
  const entries = Array.isArray(value)
    ? [...value.entries()]
    : Object.entries(isMap(value) ? value : {});
  return [path, ...entries.flatMap(([step, inner]) => pathsIn(inner, [...path, step]))];
}

/** Returns the lines of a file that an edit has added or changed. */
export function changedLines({ changes }: Edit, { text, namespace }: EditedFile): number[] {
  const lines = changes.flatMap((change) =>
    change.op === 'remove'
      ? []
      : pathsIn(change.value, change.path).flatMap(
          (path) => fieldPlace(text, change.object, path, namespace)?.line ?? [],
        ),
  );
  return [...new Set(lines)].sort((a, b) => a - b);
}
