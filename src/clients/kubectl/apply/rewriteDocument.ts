import type { Node, YAMLMap, YAMLSeq } from 'yaml';
import { Document, isCollection, isMap, isScalar, isSeq, visit } from 'yaml';
import type { Json } from '../../../engine/go/json/jsonValue.ts';
import { equalJson, isMap as isJsonMap } from '../../../engine/go/json/jsonValue.ts';
import { resolvesToText } from '../../../engine/go/yaml/yamlScalar.ts';
import { readManifest } from '../../../engine/kubectl/manifest/readManifest.ts';
import type { Entry } from './fieldPlace.ts';
import { entryEnd, entryOf } from './fieldPlace.ts';

/** A text that replaces a range of the document. */
export type Splice = readonly [start: number, end: number, text: string];

/** A document that needs more changes is written anew. */
const SPLICES_MAX = 100;

const PLAIN = /^[\w/.][\w/.:@=+-]*(?<!:)$/;

function block(value: unknown): string {
  const document = new Document(value, { version: '1.1', aliasDuplicateObjects: false });
  visit(document, {
    // A command is written on one line, as in the Kubernetes documentation.
    Pair(_, { key, value: words }) {
      if (!isScalar(key) || key.value !== 'command' || !isSeq(words)) return;
      words.flow = true;
      for (const word of words.items)
        if (isScalar(word) && typeof word.value === 'string') word.type = 'QUOTE_DOUBLE';
    },
  });
  return document.toString({ lineWidth: 0, flowCollectionPadding: false }).trimEnd();
}

/** Finds the first change of a document's text that brings its value nearer to another. */
class Splicer {
  readonly #text: string;
  readonly #isJson: boolean;

  constructor(text: string) {
    this.#text = text;
    this.#isJson = /^\s*\{\s*"/.test(text);
  }

  next(entry: Entry, old: unknown, wanted: unknown): Splice {
    const node = entry.value;
    const inside =
      (isMap(node) && isJsonMap(old) && isJsonMap(wanted) && this.#inMap(node, old, wanted)) ||
      (isSeq(node) && Array.isArray(wanted) && this.#inList(node, old as unknown[], wanted));
    return inside || this.#replace(entry, wanted);
  }

  #inMap(map: YAMLMap, old: Json, wanted: Json): Splice | undefined {
    if (map.items.length === 0 || Object.keys(wanted).length === 0) return undefined;
    const entries = map.items as unknown as readonly Entry[];
    for (const [name, value] of Object.entries(wanted)) {
      if (equalJson(old[name], value)) continue;
      const entry = entryOf(map, name);
      const isFilled = !map.flow && equalJson(old[name], {}) && isJsonMap(value);
      if (entry)
        return isFilled && !entry.value?.anchor
          ? this.#fill(entry, value)
          : this.next(entry, old[name], value);
      const containers = name === 'initContainers' && !map.flow && entryOf(map, 'containers');
      if (containers) return this.#addBefore(containers, block({ [name]: value }));
      const flow = `${this.#inline(name)}: ${this.#inline(value)}`;
      return this.#add(map, entries.at(-1)!, map.flow ? flow : block({ [name]: value }));
    }
    // A merge key (`<<`) is not among the old names, and stays.
    const isGone = (name: string): boolean => name in old && !(name in wanted);
    const gone = entries.findIndex((e) => isScalar(e.key) && isGone(String(e.key.value)));
    return gone < 0 ? undefined : this.#remove(map, entries, gone);
  }

  #inList(list: YAMLSeq, old: readonly unknown[], wanted: readonly unknown[]): Splice | undefined {
    if (old.length === 0 || wanted.length === 0) return undefined;
    const entries = (list.items as Node[]).map((value) => ({ key: undefined, value }));
    const at = old.findIndex((item, i) => !equalJson(item, wanted[i]));
    if (wanted.length < old.length) return this.#remove(list, entries, at);
    if (at >= 0) return this.next(entries[at]!, old[at], wanted[at]);
    const last = entries.at(-1)!;
    const item = wanted[old.length];
    const isQuoted = typeof item === 'string' && this.#text[startOf(last)] === '"';
    if (list.flow)
      return this.#add(list, last, isQuoted ? JSON.stringify(item) : this.#inline(item));
    const isFlow = isCollection(last.value) && last.value.flow;
    return this.#add(list, last, isFlow ? `- ${this.#inline(item)}` : block([item]));
  }

  #add(parent: YAMLMap | YAMLSeq, last: Entry, text: string): Splice {
    const end = entryEnd(this.#text, last);
    if (parent.flow) {
      const lead = this.#lead(startOf(last));
      return [end, end, `,${lead.trim() === '' ? `\n${lead}` : ' '}${text}`];
    }
    const indent = ' '.repeat(this.#lead(isMap(parent) ? startOf(last) : parent.range![0]).length);
    const at = this.#lineEnd(end);
    return [at, at, `\n${text}`.replaceAll('\n', `\n${indent}`)];
  }

  #addBefore(next: Entry, text: string): Splice {
    const at = startOf(next);
    return [at, at, `${text}\n`.replaceAll('\n', `\n${' '.repeat(this.#lead(at).length)}`)];
  }

  /** Replaces the `{}` of an entry with indented lines. A comment stays beside the key. */
  #fill(entry: Entry, wanted: Json): Splice {
    const end = entryEnd(this.#text, entry);
    const comment = this.#text.slice(end, this.#lineEnd(end));
    const indent = ' '.repeat(this.#lead(startOf(entry)).length + 2);
    const lines = `\n${block(wanted)}`.replaceAll('\n', `\n${indent}`);
    return [entry.key!.range![1], this.#lineEnd(end), `:${comment}${lines}`];
  }

  #remove(parent: YAMLMap | YAMLSeq, entries: readonly Entry[], at: number): Splice {
    const start = startOf(entries[at]!);
    const end = entryEnd(this.#text, entries[at]!);
    const lead = this.#lead(start);
    if (!parent.flow && (isSeq(parent) ? /^ *- +$/ : /^ *$/).test(lead))
      return [start - lead.length, this.#lineEnd(end) + 1, ''];
    const next = entries[at + 1];
    if (next) return [start, startOf(next), ''];
    return [at > 0 ? entryEnd(this.#text, entries[at - 1]!) : start, end, ''];
  }

  #replace(entry: Entry, wanted: unknown): Splice {
    const { key, value: node } = entry;
    const end = entryEnd(this.#text, entry);
    const start = node?.range?.[0] ?? end;
    if (key && (start >= end || (isCollection(node) && !node.flow)))
      return [
        key.range![1],
        end,
        `: ${node?.anchor ? `&${node.anchor} ` : ''}${this.#inline(wanted)}`,
      ];
    const style = isScalar(node) && typeof wanted === 'string' ? node.type : undefined;
    const words = String(wanted);
    if (style === 'QUOTE_DOUBLE') return [start, end, JSON.stringify(words)];
    if (style === 'QUOTE_SINGLE' && !words.includes('\n'))
      return [start, end, `'${words.replaceAll("'", "''")}'`];
    const [, head, indent] = /^(.*\n+)( +)/.exec(this.#text.slice(start, end)) ?? [];
    if (style !== 'BLOCK_LITERAL' || head === undefined) return [start, end, this.#inline(wanted)];
    return [start, end, `${head.trimEnd()}\n${words.trimEnd().replace(/^(?=.)/gm, indent!)}`];
  }

  #inline(value: unknown): string {
    if (Array.isArray(value)) return `[${value.map((v) => this.#inline(v)).join(', ')}]`;
    if (isJsonMap(value)) {
      const pairs = Object.entries(value).map(([k, v]) => `${this.#inline(k)}: ${this.#inline(v)}`);
      return `{${pairs.join(', ')}}`;
    }
    const isPlain = typeof value === 'string' && PLAIN.test(value) && resolvesToText(value);
    return isPlain && !this.#isJson ? value : JSON.stringify(value);
  }

  /** Returns the text of the line before an offset. */
  #lead(at: number): string {
    return this.#text.slice(0, at).slice(this.#text.slice(0, at).lastIndexOf('\n') + 1);
  }

  #lineEnd(at: number): number {
    return at + this.#text.slice(at).search(/\n|$/);
  }
}

function startOf({ key, value }: Entry): number {
  return (key ?? value)!.range![0];
}

/**
 * Returns the text of one document with the value `wanted`. Comments, order, quotes and flow style
 * stay, except where an unusual syntax forces a new document.
 */
export function rewriteDocument(text: string, wanted: unknown): string {
  let now = text;
  for (let i = 0; i < SPLICES_MAX; i++) {
    const doc = readManifest(now)[0];
    if (!doc?.tree) break;
    if (equalJson(doc.value, wanted)) return now;
    const root = { key: undefined, value: doc.tree.contents as Node };
    const [start, end, inserted] = new Splicer(now).next(root, doc.value, wanted);
    now = now.slice(0, start) + inserted + now.slice(end);
  }
  return block(wanted);
}

/** Returns an object as a document of its own, with its keys in their order. */
export function newDocument(value: unknown): string {
  return `${block(value)}\n`;
}
