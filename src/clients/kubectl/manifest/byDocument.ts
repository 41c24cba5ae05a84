import { splitDocuments } from '../../../engine/kubectl/manifest/splitDocuments.ts';

/** Returns a function that finds lines in each document of a manifest. After an edit, it reads only the changed one. */
export function byDocument<Found extends { readonly line: number }>(
  find: (document: string) => readonly Found[],
): (manifest: string) => readonly Found[] {
  let recent = new Map<string, readonly Found[]>();
  return (manifest) => {
    const parts = splitDocuments(manifest);
    recent = new Map(parts.map(({ text }) => [text, recent.get(text) ?? find(text)]));
    return parts.flatMap(({ text, startLine }) =>
      recent.get(text)!.map((found) => ({ ...found, line: found.line + startLine - 1 })),
    );
  };
}
