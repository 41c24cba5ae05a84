import type { Field, ScalarType, Struct } from '../../engine/api/fields/Field.ts';
import { innermost } from '../../engine/api/fields/structsOf.ts';
import { EXPLAINED_STRUCTS } from './explainedStructs.ts';
import type { Reference, StructReference } from './Reference.ts';
import { typeName } from './typeName.ts';
import { wordWrap } from './wordWrap.ts';

/** Maximum values shown in a list of fields, and the placeholder for the rest. */
const VALUES_MAX = 4;
const MORE = ', ....';

/**
 * The text of `kubectl explain` below its heading.
 * Models: kubectl pkg/explain/v2/templates/plaintext.tmpl
 */
export class Explainer {
  readonly #texts: ReadonlyMap<Struct, StructReference>;
  readonly #types: Reference['types'];
  /** Lists nested fields too, without descriptions. */
  readonly #recursive: boolean;

  constructor({ structs, types }: Reference, recursive: boolean) {
    this.#texts = new Map(EXPLAINED_STRUCTS.map((s, i) => [s, structs[i]!]));
    this.#types = types;
    this.#recursive = recursive;
  }

  /** Explains a kind as a whole. */
  kind(s: Struct): string {
    return described(`${this.#textOf(s)}\n`) + this.#fieldsOf(s);
  }

  /** Explains the field at a path. Returns undefined if it does not exist. */
  field(s: Struct, path: readonly string[]): string | undefined {
    const [name = '', ...rest] = path;
    const f = Object.hasOwn(s.fields, name) ? s.fields[name]! : undefined;
    if (!f) return undefined;
    const inner = innermost(f).struct?.();
    if (rest.length > 0) return inner && this.field(inner, rest);
    const own = this.#texts.get(s)?.fields[name];
    const values = valuesOf(f, own);
    const choice = values.length === 0 ? '' : `ENUM:\n${values.map((v) => `    ${v}`).join('\n')}`;
    const texts = [own, this.#typeText(f)];
    const text = texts.map((t) => (t ? `${t}\n` : '')).join('');
    const head = `FIELD: ${name} <${typeName(f, name)}>\n${choice}\n\n`;
    return head + described(text) + (inner ? this.#fieldsOf(inner) : '');
  }

  #textOf(s: Struct): string {
    return this.#texts.get(s)?.text ?? '';
  }

  /** Returns the API reference's description of a field's type. */
  #typeText(f: Field): string | undefined {
    const { type, struct } = innermost(f);
    return type === 'struct' ? this.#textOf(struct!()) : this.#types[type as ScalarType];
  }

  #fieldsOf(s: Struct): string {
    return `FIELDS:\n${this.#list(s, 1, [])}`;
  }

  #list(s: Struct, level: number, above: readonly Struct[]): string {
    if (above.includes(s)) return '';
    return Object.keys(s.fields)
      .sort()
      .map((name) => {
        const f = s.fields[name]!;
        const line = this.#line(s, name, f, level);
        const inner = innermost(f).struct?.();
        return this.#recursive && inner ? line + this.#list(inner, level + 1, [...above, s]) : line;
      })
      .join('');
  }

  #line(s: Struct, name: string, f: Field, level: number): string {
    const own = this.#texts.get(s);
    const pad = ' '.repeat(level * 2);
    const must = own?.required.includes(name) ? ' -required-' : '';
    const values = valuesOf(f, own?.fields[name]);
    const shown = values.slice(0, VALUES_MAX).join(', ') + (values.length > VALUES_MAX ? MORE : '');
    const choice = values.length === 0 ? '' : `\n${pad}enum: ${shown}`;
    const line = `${pad}${name}\t<${typeName(f, name)}>${must}${choice}\n`;
    if (this.#recursive) return line;
    const text = own?.fields[name] || '<no description>';
    return `${line}${indented(wordWrap(text, 78 - pad.length), pad.length + 2)}\n\n`;
  }
}

/** Returns the enum values that the API reference lists for a field. */
function valuesOf(f: Field, text = ''): readonly string[] {
  if (f.type !== 'string') return [];
  const [, list = ''] = text.split('Possible enum values:');
  return [...list.matchAll(/^ - `"(.*?)"`/gm)].map((m) => m[1] || '""').sort();
}

function described(text: string): string {
  return `DESCRIPTION:\n${indented(wordWrap(text || '<empty>', 76), 4)}\n`;
}

function indented(text: string, by: number): string {
  const pad = ' '.repeat(by);
  return pad + text.replaceAll('\n', `\n${pad}`);
}
