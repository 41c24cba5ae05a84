import { normalizeFileName } from '../../../../engine/shell/fileNames.ts';
import { absolutePath, childPath } from '../../../../engine/shell/paths.ts';
import type { AppliedObject } from '../../../../clients/kubectl/apply/applyText.ts';
import { errorText } from '../../../../engine/kubectl/errors.ts';
import { kustomize, manifestOf } from '../../../../clients/kubectl/kustomize/kustomize.ts';
import { readManifest } from '../../../../engine/kubectl/manifest/readManifest.ts';
import type { KubeObject } from '../../../../engine/api/meta/ObjectMeta.ts';
import { HOME } from '../../../../clients/terminal/HomeFiles.ts';
import { editorText } from '../opening/fileContents.ts';
import {
  isKustomization,
  kustomizeArgument,
} from '../../../../clients/kubectl/manifest/isManifest.ts';

/** The bytes of the editor's files, by name. */
export type Contents = ReadonlyMap<string, string>;

/** A line of one of the editor's files. */
export interface FilePlace {
  readonly file: string;
  readonly line: number;
}

/** The output of a kustomization, or its error. */
export interface Build {
  readonly text: string;
  /** Kind, namespace and name of each object. */
  readonly ids: readonly string[];
  /** The files that it has read, in that order. */
  readonly sources: readonly string[];
  readonly error?: FilePlace & { readonly message: string };
}

function sourceText(contents: Contents, name: string): string {
  const decoded = editorText(name, contents.get(name) ?? '');
  return 'text' in decoded ? decoded.text : '';
}

/** kustomize stops at the first error, so a file that it cannot parse is the last that it has read. */
function placeOfError(message: string, sources: readonly string[], contents: Contents): FilePlace {
  const file = sources.at(-1)!;
  const undecoded = /:(\d+): (?:not a text|UTF-16 without)/.exec(message)?.[1];
  if (undecoded) return { file, line: Number(undecoded) };
  const mistake = readManifest(sourceText(contents, file)).find((doc) => doc.mistake)?.mistake;
  if (mistake && /yaml/i.test(message)) return { file, line: mistake.line };
  const words = [...message.matchAll(/['"]([\w./-]+)\\?['"]/g)].map(([, word]) => word!);
  for (const name of sources.filter(isKustomization).toReversed()) {
    const lines = sourceText(contents, name).split('\n');
    const at = lines.findIndex((line) =>
      line.split(/[\s:,='"[\]{}]+/).some((word) => words.includes(word)),
    );
    if (at >= 0) return { file: name, line: at + 1 };
  }
  return { file: sources[0]!, line: 1 };
}

/** Builds the kustomization with this name, as `kubectl apply -k` in the terminal does. */
export function buildKustomization(name: string, contents: Contents): Build {
  const names = new Map([...contents.keys()].map((file) => [absolutePath(HOME, file), file]));
  const sources = [name];
  const realPath = (path: string): string => absolutePath(HOME, normalizeFileName(path));
  const readFile = (path: string): string | undefined => {
    const file = names.get(realPath(path));
    if (file === undefined) return undefined;
    sources.push(file);
    return contents.get(file);
  };
  const listFiles = (path: string): readonly string[] | undefined => {
    const prefix = childPath(realPath(path), '');
    const below = [...names.keys()].filter((other) => other.startsWith(prefix));
    return below.length > 0
      ? below.map((other) => other.slice(prefix.length).split('/')[0]!)
      : undefined;
  };
  const ignore = (): void => undefined;
  try {
    const env = { readFile, listFiles, files: { realPath }, err: ignore, log: ignore };
    const built = kustomize(kustomizeArgument(name), env, true);
    return { text: manifestOf(built), ids: built.map(({ id }) => JSON.stringify(id)), sources };
  } catch (error) {
    const message = errorText(error).trimEnd();
    const place = placeOfError(message, sources, contents);
    return { text: '', ids: [], sources, error: { ...place, message } };
  }
}

/**
 * Traces a line of a build's output back to the last source that has this line for the same object.
 * Falls back on the start of the object, and then on the kustomization.
 */
export function placeInSources(
  build: Build,
  { key, line }: Pick<AppliedObject, 'key' | 'line'>,
  contents: Contents,
): FilePlace {
  const bare = (text: string): string => text.replace(/\s#.*|^[\s-]+|["'\s]/g, '');
  const wanted = bare(build.text.split('\n')[line - 1] ?? '');
  let start: FilePlace | undefined;
  for (const file of new Set(build.sources.toReversed())) {
    for (const doc of readManifest(sourceText(contents, file))) {
      const { kind, metadata } = (doc.value ?? {}) as Partial<KubeObject>;
      // A prefix or a suffix may have been added to the name.
      const isSame =
        key.startsWith(`${kind}/`) && key.split('/').at(-1)!.includes(`${metadata?.name}`);
      if (!isSame && key !== '') continue;
      const at = doc.text.split('\n').findIndex((text) => bare(text).includes(wanted));
      if (at >= 0 && wanted !== '') return { file, line: doc.startLine + at };
      if (isSame) start = { file, line: doc.line };
    }
  }
  return start ?? { file: build.sources[0]!, line: 1 };
}
