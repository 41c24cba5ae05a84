import { isMap } from '../../../../src/engine/go/json/jsonValue.ts';
import type { ApiCase, CaseResponse } from '../../../../src/tooling/testing/golden/apiCase.ts';

const UID = /[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}/g;
const TIME = /\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?(?:Z|[+-]\d\d:\d\d)/g;
const JWT = /eyJ[\w-]+\.[\w-]+\.[\w-]+/g;
const TOKEN_VOLUME = /\b(?<=kube-api-access-)[a-z0-9]{5}\b/g;
const SERVICE_ADDRESS = /\b10\.96\.\d{1,3}\.\d{1,3}\b(?!\/)/g;
const AGE = /^(?=.)(\d+y)?(\d+d)?(\d+h)?(\d+m)?(\d+s)?$/;
const LAST_RESTART = /(?<=^\d+ \()\w+(?= ago\)$)/;
const QUOTED_OBJECT = /(?<=Invalid value: )"\{(?:[^"\\]|\\.)*"/g;

/** Versions in messages: those that are numbered, and those of which any matches. */
const OBJECT_VERSION = /(?<=ResourceVersion in (?:precondition|object meta): )\d+/g;
const ANY_VERSION =
  /(?<=too old resource version: (?:\d+ \()?|Too large resource version: (?:\d+, current: )?|ResourceVersion in record \()\d+/g;
const ASKED_VERSION = /(?<=ResourceVersion in the precondition \()\d+/g;

/** The same in every run: the address of the Service `kubernetes`, and Go's layout of a time. */
const CONSTANT = /^(10\.96\.0\.1$|2006-01-02T15:04:05)/;

const BUILD = ['goVersion', 'compiler', 'platform', 'buildDate', 'gitCommit', 'gitTreeState'];
const PORTS = ['nodePort', 'healthCheckNodePort'];

type Json = Readonly<Record<string, unknown>>;

/**
 * Replaces what differs between two runs of one case by the placeholders that `TemplateMatcher`
 * reads. A value that the case's own requests contain stays.
 */
export class Placeholders {
  readonly #written: string;
  /** For each sort of placeholder, its values in the order of their first appearance. */
  readonly #values = new Map<string, string[]>();
  /** Generated names, with their replacements. */
  readonly #names = new Map<string, string>();

  constructor({ setup, steps }: ApiCase) {
    this.#written = JSON.stringify([setup, steps.map((s) => s.request)]);
  }

  /** Notes generated names and allocated ports, which only their fields tell from other values. */
  scan(value: unknown): void {
    if (Array.isArray(value)) for (const item of value) this.scan(item);
    if (!isMap(value)) return;
    const { name, generateName: prefix } = value;
    if (typeof name === 'string' && typeof prefix === 'string' && !this.#written.includes(name)) {
      const stem = prefix.slice(0, 58);
      if (name.slice(0, -5) === stem) {
        this.#names.set(name, stem + this.#numbered('suffix', name.slice(-5)));
      }
    }
    for (const k of Object.keys(value).sort()) {
      const port = PORTS.includes(k) ? Number(value[k]) : 0;
      if (port >= 30_000 && !this.#written.includes(`${port}`)) this.#numbered('port', `${port}`);
      this.scan(value[k]);
    }
  }

  replace(response: CaseResponse): CaseResponse {
    const headers = response.headers && { headers: this.#map(response.headers) };
    this.scan(response.body);
    return { ...response, ...headers, body: this.#value(response.body) };
  }

  #numbered(sort: string, value: string): string {
    const seen = this.#values.get(sort) ?? [];
    if (!seen.includes(value)) this.#values.set(sort, [...seen, value]);
    return `<${sort}-${this.#values.get(sort)!.indexOf(value) + 1}>`;
  }

  #version(value: string): string {
    const stays = !/^[1-9]\d*$/.test(value) || this.#written.includes(`"${value}"`);
    return stays ? value : this.#numbered('rv', value);
  }

  #port(value: string): string | undefined {
    return this.#values.get('port')?.includes(value) ? this.#numbered('port', value) : undefined;
  }

  #text(given: string): string {
    let text = given;
    for (const [name, replacement] of this.#names) text = text.replaceAll(name, replacement);
    const or = (value: string, placeholder: () => string): string =>
      this.#written.includes(value) || CONSTANT.test(value) ? value : placeholder();
    return text
      .replace(UID, (uid) => or(uid, () => this.#numbered('uid', uid)))
      .replace(JWT, '<jwt>')
      .replace(LAST_RESTART, '<age>')
      .replace(TIME, (time, fraction) => or(time, () => (fraction ? '<microtime>' : '<time>')))
      .replace(TOKEN_VOLUME, (suffix) => this.#numbered('suffix', suffix))
      .replace(SERVICE_ADDRESS, (ip) => or(ip, () => this.#numbered('ip', ip)))
      .replace(ANY_VERSION, '<rv>')
      .replace(OBJECT_VERSION, (version) => this.#version(version))
      .replace(QUOTED_OBJECT, '"<object>"')
      .replace(ASKED_VERSION, (v) => (this.#written.includes(`"${v}"`) ? v : '<rv>'))
      .replace(/\b3\d{4}\b/g, (port) => this.#port(port) ?? port);
  }

  #value(value: unknown): unknown {
    if (typeof value === 'string') return this.#text(value);
    if (Array.isArray(value)) return value.map((item) => this.#value(item));
    return isMap(value) ? this.#map(withoutListVersion(value)) : value;
  }

  /** Numbers in the order of the sorted keys, and keeps the order of the given ones. */
  #map(map: Json): Json {
    const keys = Object.keys(map);
    const done = new Map(keys.toSorted().map((k) => [k, this.#field(map, k)]));
    return Object.fromEntries(keys.map((k) => [this.#text(k), done.get(k)]));
  }

  #field(map: Json, key: string): unknown {
    const value = map[key];
    if (typeof value === 'number' && PORTS.includes(key)) return this.#port(`${value}`) ?? value;
    if (key === 'cells' && Array.isArray(value)) {
      return value.map((c) => (typeof c === 'string' && AGE.test(c) ? '<age>' : this.#value(c)));
    }
    if (typeof value !== 'string') return this.#value(value);
    if (key === 'resourceVersion') return this.#version(value);
    if (key === 'continue' && value !== '') return this.#numbered('continue', value);
    if (key === 'serverAddress') return '<server-address>';
    return BUILD.includes(key) && 'gitVersion' in map ? '<build>' : this.#text(value);
  }
}

/** The version of a list or of a bookmark is the whole server's, which other writes move. */
function withoutListVersion(map: Json): Json {
  const { kind, type, object } = map;
  if (type === 'BOOKMARK' && isMap(object)) {
    return { ...map, object: withVersion(object, '<bookmark-rv>') };
  }
  const isList = kind === 'Table' || (kind !== undefined && 'items' in map);
  return isList ? withVersion(map, '<list-rv>') : map;
}

function withVersion(object: Json, resourceVersion: string): Json {
  const { metadata } = object;
  if (!isMap(metadata) || !Number(metadata['resourceVersion'])) return object;
  return { ...object, metadata: { ...metadata, resourceVersion } };
}
