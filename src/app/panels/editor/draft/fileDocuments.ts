import type { Info } from '../../../../engine/kubectl/manifest/readObjects.ts';
import { manifestObjects } from '../../../../clients/kubectl/manifest/manifestObjects.ts';
import { infoKey } from '../../../../engine/kubectl/apply/applyRequests.ts';
import type { RejectedObject } from '../../../../clients/kubectl/apply/RejectedObject.ts';
import { rejectedIn } from '../../../../clients/kubectl/apply/RejectedObject.ts';
import type { DocumentText } from '../../../../engine/kubectl/manifest/splitDocuments.ts';
import { splitDocuments } from '../../../../engine/kubectl/manifest/splitDocuments.ts';
import { everyKind } from '../../../../clients/kubectl/resources/customKinds.ts';
import type { EditorFile } from '../../../base/stores/editorStore.ts';

/** An object that a document has, or is meant to have. Its `namespace` is '' unless it names one. */
export interface FileObject extends RejectedObject {
  readonly key: string;
  /** Undefined if kubectl would not send it. */
  readonly info: Info | undefined;
}

interface Content {
  readonly objects: readonly FileObject[];
  /** The line at which kubectl stops reading, or 0. */
  readonly brokenAt: number;
}

/** A document that has more than comments, with the lines of its file. */
export interface FileDocument extends DocumentText, Content {
  readonly endLine: number;
}

/** A file that has been read. */
export interface Manifest {
  readonly file: EditorFile;
  readonly documents: readonly FileDocument[];
}

/** A longer file is read only when the user asks for its draft. */
export const TEXT_MAX = 100_000;

/** In characters. It must hold all files that are read together, or each reading would push out the next. */
const KEPT_MAX = 1.5 * TEXT_MAX;

/** By text, with the most recently used last: an edit changes only one document. */
const kept = new Map<string, Content>();
let keptLength = 0;

function read(text: string, namespace: string): Content {
  const { infos, unusable } = manifestObjects(text, 'STDIN', { namespace, enforce: false });
  const doc = (infos[0] ?? unusable[0])?.doc;
  if (!doc) return { objects: [], brokenAt: 0 };
  const sent = new Map(infos.map((info) => [infoKey(info), info]));
  const objects = rejectedIn(doc, '').map((object) => {
    const isNamespaced = everyKind().find(({ kind }) => kind === object.kind)?.namespaced ?? true;
    const place = isNamespaced ? `${object.namespace || namespace}/` : '';
    const key = `${object.kind}/${place}${object.name}`;
    return { ...object, key, info: sent.get(key) };
  });
  const isBroken = unusable.some(({ fatal }) => fatal);
  return { objects, brokenAt: isBroken ? (doc.mistake?.line ?? doc.line) : 0 };
}

function contentOf(text: string, namespace: string): Content {
  const id = `${everyKind().length} ${namespace} ${text.trimEnd()}`;
  const content = kept.get(id) ?? read(text, namespace);
  if (!kept.delete(id)) keptLength += id.length;
  kept.set(id, content);
  for (const oldest of kept.keys()) {
    if (keptLength <= KEPT_MAX) break;
    kept.delete(oldest);
    keptLength -= oldest.length;
  }
  return content;
}

/** Reads each document by itself, so that an unreadable one hides no other. */
export function fileDocuments(manifest: string, namespace: string): readonly FileDocument[] {
  return splitDocuments(manifest).flatMap(({ text, startLine, badSeparator }) => {
    const { objects, brokenAt } =
      badSeparator === undefined ? contentOf(text, namespace) : { objects: [], brokenAt: 1 };
    if (objects.length === 0 && brokenAt === 0) return [];
    const endLine = startLine + text.trimEnd().split('\n').length - 1;
    const line = brokenAt && Math.min(startLine + brokenAt - 1, endLine);
    return { text, startLine, endLine, objects, brokenAt: line };
  });
}

/** Returns whether a line of the file is in a document. */
export function hasLine({ startLine, endLine }: FileDocument, line: number): boolean {
  return line >= startLine && line <= endLine;
}

/** Returns the first document that has an object. */
export function documentWith(documents: readonly FileDocument[], key: string) {
  return documents.find(({ objects }) => objects.some((object) => object.key === key));
}

/** Blanks the unreadable documents, so that the fields of the others are found at their lines. */
export function readablePart(manifest: string, documents: readonly FileDocument[]): string {
  const broken = documents.filter(({ brokenAt }) => brokenAt > 0);
  if (broken.length === 0) return manifest;
  return manifest
    .split('\n')
    .map((line, index) => (broken.some((one) => hasLine(one, index + 1)) ? '---' : line))
    .join('\n');
}
