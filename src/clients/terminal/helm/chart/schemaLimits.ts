// The keywords of JSON Schema that look at one value and need no other schema.
// Messages: github.com/santhosh-tekuri/jsonschema

import { floatText } from '../../../../engine/go/floatText.ts';
import { goQuote } from '../../../../engine/go/goQuote.ts';
import { goJson } from '../../../../engine/go/json/goJson.ts';
import type { Json } from '../../../../engine/go/json/jsonValue.ts';
import { isMap } from '../../../../engine/go/json/jsonValue.ts';
import { goPattern } from '../../../../engine/go/regexp.ts';
import { plainText } from '../../../../engine/go/template/formatValues.ts';
import { FORMATS } from './schemaFormats.ts';
import { TYPES } from './SchemaDocument.ts';

/** Quotes a text for a message. */
export function singleQuoted(text: string): string {
  return `'${goQuote(text).slice(1, -1).replaceAll('\\"', '"').replaceAll("'", "\\'")}'`;
}

const shown = (v: unknown): string =>
  typeof v === 'string' ? singleQuoted(v) : typeof v === 'number' ? String(v) : plainText(v);
const isComposite = (v: unknown): boolean => typeof v === 'object' && v !== null;

/** Writes a number as a printer for English does: `1,000`, `1×10⁰⁶`. */
function numberText(n: number): string {
  const [digits = '', power] = floatText(n).split('e');
  const raised = power?.replace(/./g, (c) => '⁰¹²³⁴⁵⁶⁷⁸⁹⁻'['0123456789-'.indexOf(c)] ?? '');
  return raised
    ? `${digits}×10${raised}`
    : digits.replace(/(?<!\.\d*)\B(?=(?:\d{3})+(?!\d))/g, ',');
}

const OTHER_FORMATS =
  /^(?:iri|iri-reference|json-pointer|period|relative-json-pointer|semver|uri-template)$/;

function typeOf(v: unknown): string {
  if (typeof v === 'bigint') return 'number';
  return v === null ? 'null' : Array.isArray(v) ? 'array' : typeof v;
}

function formatMistake(format: unknown, v: unknown): string | undefined {
  if (typeof format !== 'string' || typeof v !== 'string') return undefined;
  if (OTHER_FORMATS.test(format))
    throw new Error(`not modelled: the format ${format} in values.schema.json`);
  const why = FORMATS.get(format)?.(v);
  return why ? `${shown(v)} is not valid ${format}: ${why}` : undefined;
}

/** Returns the error of `type`, `const`, `enum` or `format`. After one of these nothing else is checked. */
export function firstMistake(schema: Json, v: unknown, draft: number): string | undefined {
  const types = [schema['type'] ?? TYPES].flat();
  const isWhole = typeof v === 'bigint' || Number.isInteger(v);
  if (!types.includes(typeOf(v)) && !(isWhole && types.includes('integer')))
    return `got ${typeOf(v)}, want ${TYPES.filter((type) => types.includes(type)).join(' or ')}`;
  for (const keyword of draft > 4 ? ['const', 'enum'] : ['enum']) {
    const wanted = (keyword === 'enum' ? schema[keyword] : [schema[keyword]]) as unknown[];
    if (!(keyword in schema) || wanted.some((x) => goJson(x) === goJson(v))) continue;
    if (wanted.some(isComposite)) return `'${keyword}' failed`;
    return `value must be ${wanted.length === 1 ? '' : 'one of '}${wanted.map(shown).join(', ')}`;
  }
  // Only drafts before 2019 check formats.
  return draft < 2019 ? formatMistake(schema['format'], v) : undefined;
}

function bounds(
  schema: Json,
  got: number,
  broken: Readonly<Record<string, (want: number) => boolean>>,
): string[] {
  return Object.entries(broken).flatMap(([keyword, breaks]) => {
    const want = schema[keyword];
    return typeof want === 'number' && breaks(want)
      ? `${keyword}: got ${numberText(got)}, want ${numberText(want)}`
      : [];
  });
}

const sizes = (schema: Json, what: string, got: number): string[] =>
  bounds(schema, got, {
    [`min${what}`]: (want) => got < want,
    [`max${what}`]: (want) => got > want,
  });

function numberMistakes(given: Json, got: number): string[] {
  // In draft 4 a bool makes the bound exclusive.
  const schema = { ...given };
  for (const [bound, exclusive] of [
    ['minimum', 'exclusiveMinimum'],
    ['maximum', 'exclusiveMaximum'],
  ] as const)
    if (schema[exclusive] === true)
      Object.assign(schema, { [exclusive]: schema[bound], [bound]: undefined });
  return bounds(schema, got, {
    minimum: (want) => got < want,
    maximum: (want) => got > want,
    exclusiveMinimum: (want) => got <= want,
    exclusiveMaximum: (want) => got >= want,
    multipleOf: (want) => !Number.isInteger(Number((got / want).toPrecision(15))),
  });
}

/** Returns the names that a map lacks, quoted. */
export function missingOf(names: unknown, v: Json): readonly string[] {
  return (Array.isArray(names) ? (names as string[]) : [])
    .filter((name) => !Object.hasOwn(v, name))
    .map(singleQuoted);
}

function repetition(items: readonly unknown[]): string[] {
  const seen = new Map<string, number>();
  for (const [i, text] of items.map((item) => goJson(item)).entries()) {
    if (seen.has(text)) return [`items at ${seen.get(text)} and ${i} are equal`];
    seen.set(text, i);
  }
  return [];
}

/** Returns the errors of bounds, lengths, patterns and required names. */
export function limitMistakes(schema: Json, v: unknown): readonly string[] {
  if (typeOf(v) === 'number') return numberMistakes(schema, Number(v));
  if (Array.isArray(v))
    return [...sizes(schema, 'Items', v.length), ...(schema['uniqueItems'] ? repetition(v) : [])];
  if (isMap(v)) {
    const missing = missingOf(schema['required'], v);
    const text = `missing ${missing.length === 1 ? 'property' : 'properties'} ${missing.join(', ')}`;
    return [
      ...sizes(schema, 'Properties', Object.keys(v).length),
      ...(missing.length > 0 ? [text] : []),
    ];
  }
  if (typeof v !== 'string') return [];
  const pattern = schema['pattern'];
  const differs = typeof pattern === 'string' && !goPattern(pattern).test(v);
  return [
    ...sizes(schema, 'Length', Array.from(v).length),
    ...(differs ? [`${shown(v)} does not match pattern ${shown(pattern)}`] : []),
  ];
}
