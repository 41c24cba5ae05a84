import type { JsonSchema } from '../../../../engine/api/fields/jsonSchema.ts';
import type { Completion } from '../../../../course/lessons/completions.ts';
import { entriesBelow, ITEM, scanDocument, type YamlEntry } from './scanYaml.ts';
import { rowFor, schemaField, type SchemaField } from './schemaField.ts';

/** The texts of `hints.*.json`, by a name of their field. */
export type Hints = Readonly<Record<string, string>>;

/** Returns our sentence on a field, or else the API's English description. It says what is not modelled. */
export function fieldSentence(field: SchemaField, hints: Hints): string | undefined {
  const { description } = field.schema;
  const own = rowFor(hints, field);
  const [, limit] = /^\((not|partly) modelled/.exec(description ?? '') ?? [];
  return own && limit ? `${own} ${hints[`modelled.${limit}`]}` : (own ?? description);
}

/** Returns the plain text beside a suggestion: that it is required or a skeleton, and our sentence on its field. */
export function suggestionNote(
  kind: Completion['kind'],
  field: SchemaField | undefined,
  hints: Hints,
): string {
  const sentence = field && rowFor(hints, field)?.replaceAll('`', '');
  return [hints[`suggestion.${kind}`], sentence].filter(Boolean).join(' · ');
}

function entrySentence(schema: JsonSchema, entry: YamlEntry, hints: Hints): string | undefined {
  const field = schemaField(schema, entry);
  if (!field) return undefined;
  // A key that the user chooses, such as a label's, is explained by its map.
  const isChosen = !field.names.includes(entry.key);
  return isChosen
    ? (rowFor(hints, field) ?? entrySentence(schema, entry.parent!, hints))
    : fieldSentence(field, hints);
}

/** Returns the sentence on the field whose key or value is at a place. */
export function explainField(
  lines: readonly string[],
  { line, column }: Pick<YamlEntry, 'line' | 'column'>,
  schema: JsonSchema,
  hints: Hints,
): string | undefined {
  const entry = entriesBelow(scanDocument(lines, line)).findLast(
    (each) => each.line === line && each.column <= column && each.key !== ITEM,
  );
  return entry && entrySentence(schema, entry, hints);
}
