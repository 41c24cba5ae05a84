import { parseKey } from '../../../../protocol/keys.ts';
import type { EditorFile } from '../../../base/stores/editorStore.ts';
import { ITEM, entryPath, rootOf, type YamlEntry } from '../writing/scanYaml.ts';
import { hostOffset } from './hostLinks.ts';
import type { Link } from './Link.ts';
import type { ScannedObject } from './scanObjects.ts';

/** One end of a link, as the editor shows it. */
export interface Mark {
  readonly kind: string;
  readonly name: string;
  readonly is: Link['is'] | 'selector' | 'ownSelector' | 'reference';
  /** As it is written. */
  readonly text: string;
  /** Counts from 1. What only the cluster has is in no file. */
  readonly place:
    | { readonly file: EditorFile; readonly line: number; readonly column: number }
    | undefined;
  /** The offsets in its text at which a difference begins and ends. */
  readonly differs?: readonly [number, number] | undefined;
  /** For the value at the caret: what it must match. */
  readonly other?: Mark | undefined;
}

const isLabel = ({ is }: Link): boolean => is === 'podLabel' || is === 'label';

/** Returns where a text that shows a link's `from` is wrong: a label's key, a value, or both. */
export function differenceIn(text: string, link: Link): Mark['differs'] {
  const { from, to, state, host } = link;
  if (state !== 'differs') return undefined;
  if (isLabel(link) && from.key !== to.key)
    return [0, from.value === to.value ? text.indexOf(from.key) + from.key.length : text.length];
  const wrong = host ? text : from.value;
  const start = text.lastIndexOf(wrong);
  return start < 0 ? undefined : [start, start + wrong.length];
}

/** Returns the offsets in its line of an entry's key, its value, or for a label both. */
function spanIn(line: string, entry: YamlEntry, link: Link): readonly [number, number] {
  const { key, value, column } = entry;
  const keyEnd = key === ITEM ? column : line.indexOf(key, column) + key.length;
  const start = value ? line.indexOf(value, keyEnd) : -1;
  if (start < 0 || (link.is === 'key' && entry === link.to)) return [keyEnd - key.length, keyEnd];
  if (link.host && entry === link.from) {
    const at = start + hostOffset(value, link.host);
    return [at, at + link.host.length];
  }
  const end = start + value.length;
  if (!isLabel(link) || entry.parent!.key === ITEM) return [start, end];
  return [column, /["']/.test(line.charAt(end)) ? end + 1 : end];
}

/** Returns the mark of an end of a link, which is in `object`. */
export function markOf(entry: YamlEntry, link: Link, { key, file, root }: ScannedObject): Mark {
  const { kind, name } = parseKey(key);
  const isOwn = rootOf(link.to) === root && entryPath(entry).includes('selector');
  const selector = isOwn ? 'ownSelector' : 'selector';
  const is = entry === link.to ? link.is : isLabel(link) ? selector : 'reference';
  if (!file || entry.line < 0) return { kind, name, is, text: entry.value, place: undefined };
  const line = file.text.split('\n', entry.line + 1).at(-1)!;
  const [start, end] = spanIn(line, entry, link);
  const text = line.slice(start, end);
  const place = { file, line: entry.line + 1, column: start + 1 };
  return {
    kind,
    name,
    is,
    text,
    place,
    differs: entry === link.from ? differenceIn(text, link) : undefined,
  };
}
