import { formerNamesOf, sourcesOf, withLaterNames } from '../../base/stores/terminalFiles.ts';
import { editorText } from '../editor/opening/fileContents.ts';
import { privateFiles } from './privateFiles.ts';
import { hasSecret } from './secrets.ts';

/** A row of a dialog's list of files. */
export interface ListedFile {
  readonly name: string;
  /** It is shared only if the user ticks it. */
  readonly isWithheld: boolean;
  /** It may have passwords. */
  readonly isPrivate: boolean;
  readonly hasSecret: boolean;
  /** Only the history has it. */
  readonly isGone: boolean;
  /** The files that it was made from. */
  readonly sources: readonly string[];
  /** Commands may have read it under these names. */
  readonly formerNames: readonly string[];
}

/** Returns the rows for some names. `contents` has all known files, since one may name another as secret. */
export function listFiles(
  names: Iterable<string>,
  contents: ReadonlyMap<string, string>,
): readonly ListedFile[] {
  const listed = [...new Set(names)];
  const related = [...listed, ...listed.flatMap(sourcesOf).flatMap(withLaterNames)];
  const unknown = related.map((name) => [name, ''] as const);
  // A new name does not make `.env` harmless.
  const renamed = related.flatMap((name) =>
    formerNamesOf(name).map((former) => [former, contents.get(name) ?? ''] as const),
  );
  const secret = privateFiles(new Map([...unknown, ...renamed, ...contents]));
  const isSecret = (name: string): boolean =>
    [name, ...formerNamesOf(name)].some((one) => secret.has(one));
  return listed.map((name) => {
    const decoded = editorText(name, contents.get(name) ?? '');
    const sources = sourcesOf(name);
    const isPrivate = [name, ...sources.flatMap(withLaterNames)].some(isSecret);
    return {
      name,
      isWithheld: isPrivate || !contents.has(name),
      isPrivate,
      hasSecret: 'text' in decoded && hasSecret(decoded.text),
      isGone: !contents.has(name),
      formerNames: formerNamesOf(name),
      // The row names the first, which should be the one that matters.
      sources: sources.toSorted((a, b) => Number(isSecret(b)) - Number(isSecret(a))),
    };
  });
}

/** Returns the names by which a file of the history is listed: two, if another has taken its name. */
export function namesNow(files: readonly ListedFile[], name: string): readonly string[] {
  return files.flatMap((file) =>
    file.name === name || file.formerNames.includes(name) ? file.name : [],
  );
}
