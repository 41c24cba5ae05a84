import type { Node, Scalar, YAMLMap } from 'yaml';
import { isAlias, isMap, isNode, isScalar, isSeq } from 'yaml';
import type { Field, Struct } from '../../../engine/api/fields/Field.ts';
import type { Kind } from '../../../engine/api/Kind.ts';
import { apiVersionOf } from '../../../engine/api/Kind.ts';
import { isServed } from '../../../engine/api/kinds.ts';
import type { FieldError } from '../../../engine/api/meta/FieldError.ts';
import type { TextError } from '../../../help/errors/manifestAdvice.ts';
import { fieldPathSteps } from '../../../protocol/fieldPathSteps.ts';
import { placeIn } from '../manifest/positionOf.ts';
import type { ManifestDocument } from '../../../engine/kubectl/manifest/readManifest.ts';
import { ANY, ANY_OBJECT, hasOtherFields, intendedKind } from './intendedKind.ts';
import { hasLoneLetter } from './latinKeys.ts';
import type { Misfit, Unmet } from './Misfit.ts';
import { missingLevels } from './missingLevels.ts';
import { serverCheck } from './serverCheck.ts';
import { similarNames } from './similarNames.ts';
import { reasonIn, unmetRule } from './unmetRule.ts';
import type { WordMisfit } from './valueMisfit.ts';
import {
  expectation,
  inLatin,
  notOneOf,
  replacement,
  rewritings,
  spellings,
  valueMisfit,
} from './valueMisfit.ts';

const KEYBOARD: TextError = { code: 'keyboard', params: {} };
const REQUEST_OR_LIMIT: TextError = { code: 'requestOrLimit', params: {} };
const RESOURCE_NAMES = ['cpu', 'memory', 'storage', 'ephemeral-storage'];

/** Each misfit costs a pass over the text, and nobody reads more. */
const MISFITS_MAX = 50;

/** A field that is more levels away than this has the same name by chance. */
const DISTANCE_MAX = 3;

const textOf = (node: unknown): string => (isScalar(node) ? (node.source ?? '') : '');

/** A struct that is being checked, with the key that it is written under. */
interface Place {
  readonly struct: Struct;
  readonly name: string;
}

/** Says where a field belongs, if one place is nearer than any other. `open` ends with the struct that lacks it. */
function homeOf(key: string, open: readonly Place[]): readonly TextError[] {
  const { fields } = open.at(-1)!.struct;
  if (RESOURCE_NAMES.includes(key) && 'requests' in fields && 'limits' in fields)
    return [REQUEST_OR_LIMIT];
  const homes = open.flatMap(({ struct }, i) => {
    const above = open.slice(1, i + 1);
    const paths = Object.hasOwn(struct.fields, key) ? [[]] : missingLevels(struct, key);
    return paths.map((path) => ({
      other: [...above, ...path].map(({ name }) => name).join('.') || open[0]!.name,
      distance: open.length - 1 - i + path.length,
    }));
  });
  const [nearest, next] = homes.sort((a, b) => a.distance - b.distance);
  if (!nearest || nearest.distance > DISTANCE_MAX || nearest.distance === next?.distance) return [];
  return [{ code: 'belongs', params: { other: nearest.other } }];
}

/** Compares one document with the fields and the validation of its kind. */
export class SchemaCheck {
  readonly misfits: Misfit[] = [];
  /** The other errors of validation. An unfinished document has them too. */
  readonly unmet: Unmet[] = [];
  hasKind = false;
  readonly #doc: ManifestDocument;
  readonly #customKinds: readonly Kind[];
  readonly #open: Place[] = [];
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

  #add(node: Node, { replacements = [], ...error }: WordMisfit): void {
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
      root.items.filter(({ key }) => similarNames(textOf(key), [name]).length > 0),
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
    const kind = intendedKind(typed, apiVersion, this.#customKinds);
    if (kind?.kind === typed && apiVersionOf(kind) === apiVersion) return kind;
    this.#refusal = `no matches for kind "${typed}" in version "${apiVersion}"`;
    if (!kind && isServed(apiVersion) && !typed.endsWith('List'))
      this.#add(name, { code: 'unknownKind', params: { typed, key: apiVersion } });
    if (!kind) return undefined;
    const spelled = replacement(name, kind.kind);
    if (kind.kind !== name.value) this.#add(name, { ...spelled, replacements: [spelled] });
    if (hasOtherFields(kind, apiVersion)) return undefined;
    const served = replacement(version, apiVersionOf(kind), 'apiVersion', { kind: kind.kind });
    if (version.value !== apiVersionOf(kind))
      this.#add(version, { ...served, replacements: [served] });
    return kind;
  }

  #map(map: YAMLMap, struct: Struct, parent: string): void {
    const seen = new Set<string>();
    this.#open.push({ struct, name: parent });
    for (const { key, value } of map.items) {
      const name = textOf(key);
      if (!isScalar(key) || name === '<<') continue;
      if (seen.has(name)) this.#add(key, { code: 'duplicate', params: { key: name } });
      seen.add(name);
      if (struct.others?.type === 'quantity') this.#resource(key);
      const known = Object.hasOwn(struct.fields, name) ? struct.fields[name] : struct.others;
      const field = known ?? this.#unknown(key, map, struct, parent);
      // The API server drops a new object's status, and a ratio has no unit.
      if (field && name !== 'status' && name !== 'maxLimitRequestRatio')
        this.#value(value, field, name, key);
    }
    this.#open.pop();
  }

  /** Validation reports a claim's misspelled `storage` as missing, and hides it behind a wrong unit. */
  #resource(key: Scalar): void {
    // A GPU is no slip for a CPU.
    const isMeant = RESOURCE_NAMES.includes(textOf(key)) || textOf(key) === 'gpu';
    const [meant] = isMeant ? [] : spellings(key, RESOURCE_NAMES);
    if (meant) this.#add(key, { ...meant, replacements: [meant] });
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
    const similar = typed.startsWith('-') ? [] : spellings(key, names);
    const renamed = typed === 'backend' && names.includes('defaultBackend');
    const replacements = renamed ? [replacement(key, 'defaultBackend', 'renamed')] : similar;
    const also = hasLoneLetter(typed) ? [KEYBOARD] : homeOf(typed, this.#open);
    this.#add(key, { code: 'unknownField', params: { typed, parent }, also, replacements });
    return replacements.length === 1 ? struct.fields[replacements[0]!.params['meant']!] : undefined;
  }

  #value(node: unknown, field: Field, name: string, key?: Node): void {
    if (!isNode(node) || isAlias(node)) return;
    const { type, of = ANY } = field;
    if (isScalar(node)) {
      if (node.value === null || node.tag || type === 'any') return;
      const isFreeKey = !Object.hasOwn(this.#open.at(-1)!.struct.fields, name);
      const misfit = valueMisfit(node, field, name, isFreeKey);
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
    const path = isKey ? steps.slice(0, -1) : steps;
    // The errors of a Pod template's labels leave out `metadata`.
    const node = [path, path.toSpliced(-1, 0, 'metadata')]
      .map((one) => this.#doc.tree!.getIn(one, true))
      .find((one) => one !== undefined);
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
    const choices = /^(?:supported values:|must be either) (.*)/.exec(reason)?.[1];
    if (choices !== undefined) {
      const values = choices.replaceAll('"', '').split(/,? or |, /);
      this.#add(word, { ...notOneOf(word, key, values), message });
      return true;
    }
    const meant = isKey ? [] : rewritings(word);
    this.#add(word, {
      code: 'invalid',
      params: { typed, key, reason: reasonIn(cause) },
      message,
      replacements: meant.length > 0 ? meant : inLatin(word, this.#doc.text),
    });
    return true;
  }
}
