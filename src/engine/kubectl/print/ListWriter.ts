import type { KubeObject } from '../../api/meta/ObjectMeta.ts';
import type { ObjectPrinter } from './objectPrinter.ts';

/** The last text before a list's items, the text between two items, and the first text after them. */
const FRAMES: Readonly<Record<string, readonly [string, string, string]>> = {
  json: ['"items": [\n', ',\n', '\n    ],'],
  yaml: ['items:\n', '', 'kind: List\n'],
  name: ['', '', ''],
  'custom-columns': ['', '', ''],
};

/** Returns objects as kubectl's `List`. */
export function asKubeList(items: readonly KubeObject[]): KubeObject {
  return { apiVersion: 'v1', items, kind: 'List', metadata: { resourceVersion: '' } } as KubeObject;
}

/** Returns whether a format can print a list before all of its items are read. */
export function printsInChunks({ format }: ObjectPrinter): boolean {
  return Object.hasOwn(FRAMES, format);
}

/** Formats one list whose items arrive in chunks. */
export class ListWriter {
  readonly #printer: ObjectPrinter;
  #end: string | undefined;

  constructor(printer: ObjectPrinter) {
    this.#printer = printer;
  }

  get isEmpty(): boolean {
    return this.#end === undefined;
  }

  /** Returns the text for more items. */
  add(items: readonly KubeObject[]): string {
    if (items.length === 0) return '';
    const [before, between, after] = FRAMES[this.#printer.format]!;
    const text = this.#printer.print(asKubeList(items));
    const [start, end] = [text.indexOf(before) + before.length, text.lastIndexOf(after)];
    const lead = this.isEmpty ? text.slice(0, start) : between;
    this.#end = text.slice(end);
    return lead + text.slice(start, end);
  }

  /** Returns the text that completes the list. */
  end(): string {
    return this.#end ?? this.#printer.print(asKubeList([]));
  }
}
