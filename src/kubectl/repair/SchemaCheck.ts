import type { Node, Scalar, YAMLMap } from 'yaml';
import { isAlias, isMap, isNode, isScalar, isSeq } from 'yaml';
import type { Field, Struct } from '../../engine/api/fields/Field.ts';
import { isMistyped } from '../../engine/api/helpers/isSlip.ts';
import type { Kind } from '../../engine/api/Kind.ts';
import { apiVersionOf } from '../../engine/api/Kind.ts';
import { alternativeOf, isServed, kindOfObject, KINDS } from '../../engine/api/kinds.ts';
import type { FieldError } from '../../engine/api/meta/FieldError.ts';
import { fieldPathSteps } from '../../protocol/fieldPathSteps.ts';
import { placeIn } from '../manifest/positionOf.ts';
import type { ManifestDocument } from '../manifest/readManifest.ts';
import type { Misfit, Unmet } from './Misfit.ts';
import { serverCheck } from './serverCheck.ts';
import { reasonIn, unmetRule } from './unmetRule.ts';
import type { WordMisfit } from './valueMisfit.ts';
import {
  expectation,
  notOneOf,
  replacement,
  rewritings,
  spellings,
  valueMisfit,
} from './valueMisfit.ts';

const ANY: Field = { type: 'any' };
const RESOURCE_NAMES = ['cpu', 'memory', 'storage', 'ephemeral-storage'];

/** What is known of a custom resource. */
const ANY_OBJECT: Struct = {
  go: '',
  fields: { metadata: kindOfObject('v1', 'Pod')!.fields.fields['metadata']! },
  others: ANY,
};

/** Each misfit costs a pass over the text, and nobody reads more. */
const MISFITS_MAX = 50;

/** Whether a group may be that of a custom resource, which can have the name of any built-in kind. */
function isForeign(apiVersion: string, kind: Kind): boolean {
  const group = apiVersion.slice(0, Math.max(0, apiVersion.indexOf('/')));
  const isBuiltIn = KINDS.some((other) => other.group === group);
  return group.includes('.') && !isBuiltIn && !isMistyped(group, kind.group);
}

const textOf = (node: unknown): string => (isScalar(node) ? (node.source ?? '') : '');

/** Returns the absent fields of a struct that could hold one of its unknown keys. */
function parentsFor(name: string, map: YAMLMap, { fields }: Struct): readonly string[] {
  // A map takes any key, so it is no evidence unless every key needs it.
  const isAllUnknown = map.items.every(({ key }) => !Object.hasOwn(fields, textOf(key)));
  const holds = ({ struct, type }: Field): boolean =>
    struct ? Object.hasOwn(struct().fields, name) : type === 'map' && isAllUnknown;
  return Object.keys(fields).filter((parent) => holds(fields[parent]!) && !map.has(parent));
}

/** Compares one document with the fields and the validation of its kind. */
export class SchemaCheck {
  readonly misfits: Misfit[] = [];
  /** The other errors of validation. An unfinished document has them too. */
  readonly unmet: Unmet[] = [];
  /** Counts what is valid but rarely meant: empty values, and plain text over several lines. */
  oddities = 0;
  hasKind = false;
  readonly #doc: ManifestDocument;
  readonly #customKinds: readonly Kind[];
  /** The message with which the API server fails to decode the document. */
  #refusal: string | undefined;

  constructor(doc: ManifestDocument, customKinds: readonly Kind[]) {
    this.#doc = doc;
    this.#customKinds = customKinds;
    const root = doc.tree?.contents;
    if (doc.mistake) {
      const { line, message } = doc.mistake;
      this.misfits.push({ code: 'syntax', params: {}, at: line - 1, message });
      return;
    }
    if (isMap(root)) this.#object(root);
    if (!this.hasKind && doc.value)
      this.unmet.push({ code: 'noKind', params: {}, at: doc.line - 1, subject: 'missing' });
  }

  #add(node: Node, { replacements = [], ...error }: WordMisfit & Pick<Misfit, 'parents'>): void {
    if (this.misfits.length >= MISFITS_MAX) return;
    const [start, end] = node.range!;
    const { line, column, endColumn } = placeIn(this.#doc, start, end);
    const isReplaceable = replacements.length > 0 && endColumn - column === end - start;
    const word = { start: column - 1, end: endColumn - 1, replacements };
    const message = error.message ?? this.#refusal;
    this.misfits.push({ ...error, message, at: line - 1, ...(isReplaceable && { word }) });
  }

  #object(root: YAMLMap): void {
    const [kinds, versions] = ['kind', 'apiVersion'].map((name) =>
      root.items.filter(({ key }) => isMistyped(textOf(key), name)),
    );
    const [name, version] = [kinds![0]?.value, versions![0]?.value];
    if (!isScalar(name) || !isScalar(version) || !name.value || !version.value)
      return this.#value(root, ANY, '');
    this.hasKind = true;
    if (kinds!.length > 1 && versions!.length > 1) {
      const keys = root.items.map(({ key }) => textOf(key));
      const second = root.items.find((_, i) => keys.indexOf(keys[i]!) < i) ?? kinds![1]!;
      return this.#add(second.key as Node, { code: 'separator', params: {} });
    }
    const kind = this.#kind(name, version);
    const checked = kind && serverCheck(kind, this.#doc.value);
    this.#refusal = checked?.refusal;
    this.#map(root, kind?.fields ?? ANY_OBJECT, kind?.kind ?? textOf(name));
    if (!checked) return;
    for (const error of checked.errors.slice(0, MISFITS_MAX))
      if (!this.#explain(error)) this.unmet.push(unmetRule(this.#doc, kind, error));
  }

  #kind(name: Scalar, version: Scalar): Kind | undefined {
    const [typed, apiVersion] = [textOf(name), textOf(version)];
    const kinds = [...KINDS, ...this.#customKinds];
    const exact = kinds.find((one) => one.kind === typed && apiVersionOf(one) === apiVersion);
    if (exact) return exact;
    this.#refusal = `no matches for kind "${typed}" in version "${apiVersion}"`;
    const [spelled, ...others] = spellings(name, [...new Set(kinds.map(({ kind }) => kind))]);
    const kind = kinds.find((one) => one.kind === spelled?.params['meant']);
    if (!kind && isServed(apiVersion) && !typed.endsWith('List'))
      this.#add(name, { code: 'unknownKind', params: { typed, key: apiVersion } });
    if (!spelled || !kind || others.length > 0 || isForeign(apiVersion, kind)) return undefined;
    if (kind.kind !== name.value) this.#add(name, { ...spelled, replacements: [spelled] });
    // Another served version of the kind has other fields.
    if (alternativeOf(apiVersion, kind.resource)) return undefined;
    const served = replacement(version, apiVersionOf(kind), 'apiVersion', { kind: kind.kind });
    if (version.value !== apiVersionOf(kind))
      this.#add(version, { ...served, replacements: [served] });
    return kind;
  }

  #map(map: YAMLMap, struct: Struct, parent: string): void {
    const seen = new Set<string>();
    for (const { key, value } of map.items) {
      const name = textOf(key);
      if (!isScalar(key) || name === '<<') continue;
      if (seen.has(name)) this.#add(key, { code: 'duplicate', params: { key: name } });
      seen.add(name);
      if (/[\s:=]|^-/.test(name)) this.oddities++;
      const known = Object.hasOwn(struct.fields, name) ? struct.fields[name] : struct.others;
      const field = known ?? this.#unknown(key, map, struct, parent);
      // The API server drops a new object's status, and a ratio has no unit.
      if (field && name !== 'status' && name !== 'maxLimitRequestRatio')
        this.#value(value, field, name, key);
    }
  }

  /** Notes an unknown key. Returns the field that was probably meant, so that its value is checked too. */
  #unknown(key: Scalar, map: YAMLMap, struct: Struct, parent: string): Field | undefined {
    const typed = textOf(key);
    const value = map.get(key, true) as unknown;
    const names = Object.keys(struct.fields).filter((name) => {
      const { type } = struct.fields[name]!;
      if (isScalar(value) && value.value !== null) return !['list', 'struct', 'map'].includes(type);
      return isSeq(value) ? type === 'list' : !isMap(value) || type === 'struct' || type === 'map';
    });
    // A dash without its space is no spelling error.
    const replacements = typed.startsWith('-') ? [] : spellings(key, names);
    const parents = parentsFor(typed, map, struct);
    this.#add(key, { code: 'unknownField', params: { typed, parent }, replacements, parents });
    return replacements.length === 1 ? struct.fields[replacements[0]!.params['meant']!] : undefined;
  }

  #value(node: unknown, field: Field, name: string, key?: Node): void {
    if (!isNode(node) || isAlias(node)) return;
    const { type, of = ANY } = field;
    if (isScalar(node)) {
      const [start, end] = node.range!;
      const isFolded = node.type === 'PLAIN' && this.#doc.text.slice(start, end).includes('\n');
      if (isFolded || start === end) this.oddities++;
      if (node.value === null || node.tag || type === 'any') return;
      const misfit = valueMisfit(node, field, name);
      if (misfit) this.#add(node, misfit);
    } else if (isSeq(node) && (type === 'list' || type === 'any')) {
      for (const [i, item] of node.items.entries()) this.#value(item, of, `${name}[${i}]`);
    } else if (isMap(node) && (type === 'struct' || type === 'map' || type === 'any')) {
      this.#map(node, field.struct?.() ?? { go: '', fields: {}, others: of }, name);
    } else if (type !== 'bytes' || !isSeq(node)) this.#add(key ?? node, expectation(field, name));
  }

  /** Notes an error of validation at its word, if it quotes one that is written at its field. */
  #explain({ field, message: cause }: FieldError): boolean {
    const [, typed, reason] =
      /^(?:Invalid|Unsupported) value: "?([^"]+?)"?: (.+)/.exec(cause) ?? [];
    if (typed === undefined || reason === undefined) return false;
    const steps = fieldPathSteps(field);
    const isKey = steps.at(-1) === typed;
    const node = this.#doc.tree!.getIn(isKey ? steps.slice(0, -1) : steps, true);
    const words = isMap(node) ? node.items.flatMap(({ key, value }) => [key, value]) : [node];
    const word = (isSeq(node) ? node.items : words).find((one) => textOf(one) === typed);
    if (!isScalar(word)) return false;
    const { line } = placeIn(this.#doc, word.range![0], word.range![1]);
    const message = `${field}: ${cause}`;
    const known = this.misfits.findIndex(({ at }) => at === line - 1);
    if (known >= 0) {
      this.misfits[known] = { ...this.misfits[known]!, message };
      return true;
    }
    const key = String(steps.findLast((step) => typeof step === 'string' && step !== typed));
    if (reason.startsWith('supported values')) {
      const values = [...reason.matchAll(/"([^"]*)"/g)].map((match) => match[1]!);
      this.#add(word, { ...notOneOf(word, key, values), message });
      return true;
    }
    this.#add(word, {
      code: 'invalid',
      params: { typed, key, reason: reasonIn(cause) },
      message,
      replacements: isKey ? spellings(word, RESOURCE_NAMES) : rewritings(word),
    });
    return true;
  }
}
