import type { Json } from '../../../../engine/go/json/jsonValue.ts';
import { isMap } from '../../../../engine/go/json/jsonValue.ts';
import { goPattern } from '../../../../engine/go/regexp.ts';
import { valueAt } from '../../../../engine/go/template/templateValues.ts';
import type { Chart } from './Chart.ts';
import { chartFileText } from './Chart.ts';
import type { Schema } from './SchemaDocument.ts';
import { SchemaDocument } from './SchemaDocument.ts';
import { firstMistake, limitMistakes, missingOf, singleQuoted } from './schemaLimits.ts';

const STEPS_MAX = 500_000;
const DEPTH_MAX = 200;

/** A value and its JSON pointer. */
interface Spot {
  readonly v: unknown;
  readonly path: string;
  /** Collects the names of a map that some keyword has looked at. */
  readonly evaluated: Set<string>;
}

/** An error with those that led to it. */
interface Mistake {
  readonly path: string;
  readonly text: string;
  readonly causes: readonly Mistake[];
}

const GROUP = 'validation failed';

const mistake = ({ path }: Spot, text: string, causes: readonly Mistake[] = []): Mistake => ({
  path,
  text,
  causes,
});

const spotOf = (v: unknown, path: string): Spot => ({ v, path, evaluated: new Set() });

const inside = ({ v, path }: Spot, key: string | number): Spot =>
  spotOf((v as Json)[key], `${path}/${String(key).replaceAll('~', '~0').replaceAll('/', '~1')}`);

const entriesOf = (v: unknown): [string, unknown][] => (isMap(v) ? Object.entries(v) : []);

/** Applies JSON Schema, drafts 4 to 2020-12. Messages: github.com/santhosh-tekuri/jsonschema */
class Validator {
  readonly #document: SchemaDocument;
  #steps = 0;
  #depth = 0;

  constructor(document: SchemaDocument) {
    this.#document = document;
  }

  /** Returns one error, which may group several, or none. A missing schema allows everything. */
  check(schema: unknown, outer: Spot): readonly Mistake[] {
    if (!isMap(schema)) return schema === false ? [mistake(outer, 'false schema')] : [];
    if (++this.#steps > STEPS_MAX || ++this.#depth > DEPTH_MAX)
      throw new Error(
        'not modelled: a schema that refers to itself without end, or takes this long',
      );
    const spot = spotOf(outer.v, outer.path);
    const all = this.#all(schema, spot);
    this.#depth--;
    if (all.length === 0) for (const name of spot.evaluated) outer.evaluated.add(name);
    return all.length > 1 ? [mistake(spot, GROUP, all)] : all;
  }

  #all(schema: Json, spot: Spot): readonly Mistake[] {
    const { draft } = this.#document;
    const referred = (): readonly Mistake[] =>
      '$ref' in schema ? this.check(this.#document.target(schema), spot) : [];
    if (draft < 2019 && '$ref' in schema) return referred();
    const first = firstMistake(schema, spot.v, draft);
    if (first) return [mistake(spot, first)];
    return [
      ...referred(),
      ...limitMistakes(schema, spot.v).map((text) => mistake(spot, text)),
      ...(isMap(spot.v)
        ? [...this.#dependents(schema, spot, spot.v), ...this.#properties(schema, spot, spot.v)]
        : []),
      ...(Array.isArray(spot.v)
        ? [...this.#items(schema, spot, spot.v), ...this.#contains(schema, spot, spot.v)]
        : []),
      ...this.#combinations(schema, spot),
      ...(draft >= 2019 && 'unevaluatedProperties' in schema
        ? this.#unevaluated(schema, spot)
        : []),
    ];
  }

  #unevaluated(schema: Json, spot: Spot): readonly Mistake[] {
    const left = entriesOf(spot.v).filter(([name]) => !spot.evaluated.has(name));
    for (const [name] of left) spot.evaluated.add(name);
    return left.flatMap(([name]) =>
      this.check(schema['unevaluatedProperties'], inside(spot, name)),
    );
  }

  #dependents(schema: Json, spot: Spot, v: Json): readonly Mistake[] {
    const newer = this.#document.draft >= 2019 ? ['dependentSchemas', 'dependentRequired'] : [];
    const all = ['dependencies', ...newer].flatMap((keyword) => entriesOf(schema[keyword]));
    return all.flatMap(([name, needs]) => {
      if (!Object.hasOwn(v, name)) return [];
      const missing = missingOf(needs, v).join(', ');
      return missing
        ? mistake(spot, `properties ${missing} required, if ${singleQuoted(name)} exists`)
        : this.check(needs, spot);
    });
  }

  #properties(schema: Json, spot: Spot, v: Json): readonly Mistake[] {
    const {
      properties = {},
      patternProperties,
      additionalProperties: others,
      propertyNames,
    } = schema;
    const [found, extra]: [Mistake[], string[]] = [[], []];
    for (const name of Object.keys(v)) {
      const matched = entriesOf(patternProperties).filter(([pattern]) =>
        goPattern(pattern).test(name),
      );
      const own = [valueAt(properties as Json, name), ...matched.map(([, s]) => s)].filter(
        (s) => s !== undefined,
      );
      if (own.length > 0 || others !== undefined) spot.evaluated.add(name);
      if (own.length === 0 && others === false) extra.push(singleQuoted(name));
      else
        for (const s of own.length > 0 ? own : [others])
          found.push(...this.check(s, inside(spot, name)));
    }
    if (extra.length > 0)
      found.push(mistake(spot, `additional properties ${extra.join(', ')} not allowed`));
    for (const name of propertyNames !== undefined && this.#document.draft > 4
      ? Object.keys(v)
      : []) {
      const own = spotOf(name, '');
      const causes = ungrouped(this.check(propertyNames, own));
      if (causes.length > 0)
        found.push(mistake(own, `invalid propertyName ${singleQuoted(name)}`, causes));
    }
    return found;
  }

  #items(
    { items, prefixItems, additionalItems }: Json,
    spot: Spot,
    v: readonly unknown[],
  ): readonly Mistake[] {
    const isOldTuple = Array.isArray(items);
    const first = (
      isOldTuple ? items : this.#document.draft >= 2020 ? (prefixItems ?? []) : []
    ) as Schema[];
    const isClosed = isOldTuple && additionalItems === false;
    const rest = isOldTuple ? isClosed || additionalItems : items;
    const found = v.flatMap((_, i) => this.check(first[i] ?? rest, inside(spot, i)));
    const extra = v.length - first.length;
    return isClosed && extra > 0
      ? [...found, mistake(spot, `last ${extra} additionalItem(s) not allowed`)]
      : found;
  }

  #contains(schema: Json, spot: Spot, v: readonly unknown[]): readonly Mistake[] {
    const { draft } = this.#document;
    if (!('contains' in schema) || draft === 4) return [];
    const results = v.map((_, i) => this.check(schema['contains'], inside(spot, i)));
    const matched = results.flatMap((found, i) => (found.length === 0 ? i : []));
    const { minContains: min, maxContains: max } = (draft >= 2019 ? schema : {}) as Partial<
      Record<string, number>
    >;
    const but =
      matched.length === 0
        ? 'none matched'
        : `matched ${matched.length} items at ${matched.join(' ')}`;
    const needs = `items required to match contains schema, but ${but}`;
    if (matched.length < (min ?? 1))
      return [
        mistake(
          spot,
          min ? `min ${min} ${needs}` : 'no items match contains schema',
          results.flat(),
        ),
      ];
    return matched.length > (max ?? Infinity) ? [mistake(spot, `max ${max} ${needs}`)] : [];
  }

  #combinations(schema: Json, spot: Spot): readonly Mistake[] {
    const each = (keyword: string) =>
      ((schema[keyword] ?? []) as Schema[]).map((s) => this.check(s, spot));
    const passing = (results: readonly (readonly Mistake[])[]) =>
      results.flatMap((r, i) => (r.length === 0 ? i : []));
    const [all, any, one] = [each('allOf').flat(), each('anyOf'), each('oneOf')];
    const found: Mistake[] = [];
    if ('not' in schema && this.check(schema['not'], spotOf(spot.v, '')).length === 0)
      found.push(mistake(spot, "'not' failed"));
    if (all.length > 0) found.push(mistake(spot, "'allOf' failed", all));
    if (any.length > 0 && passing(any).length === 0)
      found.push(mistake(spot, "'anyOf' failed", any.flat()));
    const [a, b] = passing(one);
    if (one.length > 0 && a === undefined)
      found.push(mistake(spot, "'oneOf' failed, none matched", one.flat()));
    if (b !== undefined) found.push(mistake(spot, `'oneOf' failed, subschemas ${a}, ${b} matched`));
    if (!('if' in schema) || this.#document.draft < 7) return found;
    return [
      ...found,
      ...this.check(schema[this.check(schema['if'], spot).length === 0 ? 'then' : 'else'], spot),
    ];
  }
}

const ungrouped = (all: readonly Mistake[]): readonly Mistake[] =>
  all[0]?.text === GROUP ? all[0].causes : all;

const linesOf = (all: readonly Mistake[], indent: string): string =>
  all
    .map(
      (m) =>
        `${indent}- at ${singleQuoted(m.path)}: ${m.text}\n${linesOf(m.causes, `${indent}  `)}`,
    )
    .join('');

/** Returns a line for each way in which values break a schema, or why the schema is unusable. */
export function schemaMistakes(text: string, values: Json): string {
  try {
    const document = new SchemaDocument(text);
    document.checkReferences();
    return linesOf(ungrouped(new Validator(document).check(document.root, spotOf(values, ''))), '');
  } catch (error) {
    const { message } = error as Error;
    if (message.startsWith('not modelled'))
      throw new Error(`${message}; add --skip-schema-validation`, { cause: error });
    return message.replace('unexpected end of JSON input', text.trim() ? 'unexpected EOF' : 'EOF');
  }
}

function chartMistakes({ metadata, files, subcharts }: Chart, values: Json): string {
  const schema = chartFileText(files, 'values.schema.json');
  const own = schema === undefined ? '' : schemaMistakes(schema, values);
  const others = subcharts.map((sub) => chartMistakes(sub, values[sub.metadata.name] as Json));
  return (own && `${metadata.name}:\n${own}`) + others.join('');
}

/** Throws when computed values break the schema of a chart or of a subchart. */
export function checkSchemas(chart: Chart, values: Json): void {
  const text = chartMistakes(chart, values);
  if (text)
    throw new Error(
      `values don't meet the specifications of the schema(s) in the following chart(s):\n${text}`,
    );
}
