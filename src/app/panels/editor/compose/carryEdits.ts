import type { Conversion, ConvertedObject } from '../../../../clients/compose/Conversion.ts';
import { equalJson } from '../../../../engine/go/json/jsonValue.ts';
import { rewriteDocument } from '../../../../clients/kubectl/apply/rewriteDocument.ts';
import { readManifest } from '../../../../engine/kubectl/manifest/readManifest.ts';
import { splitDocuments } from '../../../../engine/kubectl/manifest/splitDocuments.ts';
import { mergeValue } from './mergeValue.ts';

/** A document of a file. Its key is `Deployment api`, or undefined if it has only comments. */
interface Document {
  readonly key: string | undefined;
  readonly text: string;
  readonly value: unknown;
}

/** Returns the documents of a file, or undefined if one has a mistake or two have the same object. */
function documentsOf(manifests: string): readonly Document[] | undefined {
  const documents: Document[] = [];
  const keys = new Set<string>();
  for (const { text, badSeparator } of splitDocuments(manifests)) {
    const [read] = readManifest(text);
    const object = read?.value as { kind?: string; metadata?: { name?: string } } | undefined;
    const key = object ? `${object.kind} ${object.metadata?.name}` : undefined;
    if (badSeparator !== undefined || read?.mistake || keys.has(key!)) return undefined;
    if (key) keys.add(key);
    documents.push({ key, text, value: object });
  }
  return documents;
}

const byKey = (documents: readonly Document[] = []) =>
  new Map(documents.map((document) => [document.key, document]));

/** Returns the objects that a file has too, but with other values. */
export function differingObjects(file: string, manifests: string): readonly string[] {
  const own = byKey(documentsOf(file));
  return (documentsOf(manifests) ?? []).flatMap(({ key, value }) =>
    own.has(key) && !equalJson(own.get(key)!.value, value) ? key! : [],
  );
}

/** A conversion with the edits that were made to the one before it. */
export interface Carried {
  readonly conversion: Conversion;
  /** The edits that it has, such as `Deployment api: env.DATABASE_URL`. */
  readonly kept: readonly string[];
  /** The edits that it lacks, because the Compose file has changed the same field. */
  readonly lost: readonly string[];
}

function label([key, ...path]: readonly string[]): string {
  const field = path
    .join('.')
    .replace(/^spec\.(?:template\.spec\.(?:containers\.[^.]+\.)?)?|\.value$/g, '');
  return field === '' ? key! : `${key}: ${field}`;
}

const REMOVED = {
  en: 'was removed from the manifests and was not added back',
  ko: '매니페스트에서 지웠으므로 다시 넣지 않습니다',
};

/** Returns a conversion whose objects have their lines in these documents. */
function withDocuments(conversion: Conversion, documents: readonly Document[]): Conversion {
  const places = new Map<string | undefined, Pick<ConvertedObject, 'line' | 'endLine'>>();
  let line = 1;
  for (const { key, text } of documents) {
    const endLine = line + text.split('\n').length - 2;
    places.set(key, { line, endLine });
    line = endLine + 2;
  }
  return {
    ...conversion,
    manifests: documents.map(({ text }) => text.replace(/\n?$/, '\n')).join('---\n'),
    objects: conversion.objects.map((object) => ({
      ...object,
      ...(places.get(`${object.kind} ${object.name}`) ?? { line: 1, endLine: 0, purpose: REMOVED }),
    })),
  };
}

/** Returns the user's documents, with each new one after the one that it follows. */
function withNewOnes(edited: readonly Document[], now: readonly Document[]): readonly Document[] {
  const all = [...edited];
  let at = 0;
  for (const document of now) {
    const found = all.findIndex(({ key }) => key === document.key);
    if (found < 0) all.splice(at++, 0, document);
    else at = found + 1;
  }
  return all;
}

/**
 * Carries the edits of converted manifests, with their comments, over to a new conversion. Returns
 * undefined if the edited text cannot be read.
 */
export function carryEdits(
  converted: string,
  edited: string,
  conversion: Conversion,
): Carried | undefined {
  const [olds, owns, news] = [converted, edited, conversion.manifests].map(documentsOf);
  if (!olds || !owns || !news) return undefined;
  const versions = [olds, owns, news].map(byKey);
  const [kept, lost]: [string[], string[]] = [[], []];
  const report = (path: readonly string[], isKept: boolean): void =>
    void (isKept ? kept : lost).push(label(path));
  const documents = withNewOnes(owns, news).flatMap((document): readonly Document[] => {
    const { key } = document;
    if (key === undefined) return [document];
    const [old, own, now] = versions.map((version) => version.get(key));
    if (old?.text === own?.text) return now ? [now] : [];
    const value = mergeValue([old?.value, own?.value, now?.value], [key], report);
    if (value !== undefined)
      return [own ? { key, value, text: rewriteDocument(own.text, value) } : now!];
    // Only its comments were edited, and they go with it.
    if (own && equalJson(old?.value, own.value)) report([key], false);
    return [];
  });
  return { conversion: withDocuments(conversion, documents), kept, lost };
}
