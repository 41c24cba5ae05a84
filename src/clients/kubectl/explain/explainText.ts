import type { ExplainedField } from './ExplainedField.ts';
import { wordWrap } from './wordWrap.ts';

/** Maximum values shown in a list of fields, and the placeholder for the rest. */
const VALUES_MAX = 4;
const MORE = ', ....';

function indented(text: string, by: number): string {
  const pad = ' '.repeat(by);
  return pad + text.replaceAll('\n', `\n${pad}`);
}

/** `above` has the structs around the field's own. */
function fieldList(
  { inner }: ExplainedField,
  recursive: boolean,
  above: readonly object[],
): string {
  if (!inner || above.includes(inner.of)) return '';
  const pad = '  '.repeat(above.length + 1);
  const lines = [...inner.fields()]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, f]) => {
      const { values } = f;
      const shown =
        values.slice(0, VALUES_MAX).join(', ') + (values.length > VALUES_MAX ? MORE : '');
      const choice = values.length === 0 ? '' : `\n${pad}enum: ${shown}`;
      const line = `${pad}${name}\t<${f.type}>${f.isRequired ? ' -required-' : ''}${choice}\n`;
      if (recursive) return line + fieldList(f, true, [...above, inner.of]);
      const text = wordWrap(f.text || '<no description>', 78 - pad.length);
      return `${line}${indented(text, pad.length + 2)}\n\n`;
    });
  return lines.join('');
}

/**
 * Returns the text of `kubectl explain` below its heading, or undefined if the path does not exist.
 * `recursive` lists nested fields too, without descriptions.
 * Models: kubectl pkg/explain/v2/templates/plaintext.tmpl
 */
export function explainText(
  kind: ExplainedField,
  path: readonly string[],
  recursive: boolean,
): string | undefined {
  const f = path.reduce<ExplainedField | undefined>(
    (at, name) => at?.inner?.fields().get(name),
    kind,
  );
  if (!f) return undefined;
  const choice = f.values.length === 0 ? '' : `ENUM:\n${indented(f.values.join('\n'), 4)}`;
  const head = path.length === 0 ? '' : `FIELD: ${path.at(-1)} <${f.type}>\n${choice}\n\n`;
  const text = [f.text, f.typeText].map((t) => (t ? `${t}\n` : '')).join('');
  const description = `DESCRIPTION:\n${indented(wordWrap(text || '<empty>', 76), 4)}\n`;
  return head + description + (f.inner ? `FIELDS:\n${fieldList(f, recursive, [])}` : '');
}
