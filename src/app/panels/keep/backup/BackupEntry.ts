import * as v from 'valibot';
import type { StoredClusters } from '../../../../protocol/keeping.ts';
import type { SavedDocument } from '../../../base/documents/SavedDocument.ts';
import { DOCUMENT_KINDS } from '../../../base/documents/SavedDocument.ts';
import type { FilesRow, VisitRow } from '../PageStore.ts';

/** A visit with its files and clusters. */
export interface VisitEntry {
  readonly is: 'visit';
  readonly row: VisitRow;
  readonly files?:
    | (Omit<FilesRow, 'binaries'> & { readonly binaries: readonly (readonly [string, string])[] })
    | undefined;
  readonly clusters?: StoredClusters | undefined;
}

/** A line of a backup. */
export type BackupEntry =
  | VisitEntry
  | { readonly is: 'document'; readonly document: SavedDocument };

const text = v.string();
const texts = v.array(text);
const number = v.pipe(v.number(), v.finite());
const flag = v.optional(v.boolean());
/** The range of `Date`. */
const time = v.pipe(number, v.minValue(0), v.maxValue(8.64e15));
const hues = v.array(v.tuple([text, number]));

const row = v.object({
  id: text,
  at: time,
  touched: v.literal(true),
  deletedAt: v.optional(time),
  work: v.optional(
    v.object({ at: time, name: text, files: flag, clusters: v.record(text, texts) }),
  ),
  summary: v.optional(text),
  contents: v.optional(v.record(text, number)),
  isLinked: flag,
  isFromLesson: flag,
  selected: text,
  history: texts,
  namespaces: v.record(text, text),
  hues: v.optional(v.object({ shown: hues, aside: v.optional(hues) })),
});

const editorFiles = v.pipe(
  v.array(
    v.object({
      id: number,
      name: text,
      text,
      content: v.optional(text),
      converted: v.optional(v.object({ from: text, text })),
    }),
  ),
  v.nonEmpty(),
);

const node = v.optional(
  v.object({ kind: v.picklist(['file', 'directory', 'link']), text, mode: number }),
);

const files = v.object({
  files: editorFiles,
  active: number,
  aside: v.optional(editorFiles),
  binaries: v.array(v.tuple([text, text])),
  terminal: v.optional(
    v.object({
      files: v.optional(v.array(v.object({ path: text, node }))),
      buffers: v.optional(v.array(v.object({ name: text, text }))),
      kubeconfig: v.optional(v.object({ node, seen: v.object({}), profiles: texts })),
      sources: v.optional(v.record(text, texts)),
      formerNames: v.optional(v.record(text, texts)),
    }),
  ),
});

const clusters = v.object({
  root: v.object({ format: number, row: number, state: number, engine: text, epoch: number }),
  moment: v.object({
    written: time,
    running: v.boolean(),
    pace: v.union([number, v.picklist(['story', 'max'])]),
    moment: v.object({ at: number, step: number, commands: number }),
  }),
  rows: texts,
  commands: v.array(v.object({ command: v.object({ do: text }) })),
});

const document = v.object({
  id: text,
  kind: v.picklist(DOCUMENT_KINDS),
  key: text,
  name: text,
  at: time,
  url: v.optional(text),
  origin: v.optional(text),
  copyOf: v.optional(text),
  files: v.array(v.object({ name: text, content: text })),
  removed: v.optional(v.object({ at: time, reason: v.picklist(['deleted', 'replaced']) })),
});

const ENTRY = v.variant('is', [
  v.object({
    is: v.literal('visit'),
    row,
    files: v.optional(files),
    clusters: v.optional(clusters),
  }),
  v.object({ is: v.literal('document'), document }),
]);

/** Checks the fields that the page relies on. Other fields are carried along unchanged. */
export function isBackupEntry(value: unknown): value is BackupEntry {
  return v.is(ENTRY, value);
}
