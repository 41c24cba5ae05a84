import type { DocumentText } from '../../../engine/kubectl/manifest/splitDocuments.ts';
import { splitDocuments } from '../../../engine/kubectl/manifest/splitDocuments.ts';

/** Returns the document that has a line of a manifest. The separator after it is its last line. */
export function documentAt(
  manifest: string,
  line: number,
): (DocumentText & { readonly endLine: number }) | undefined {
  const part = splitDocuments(manifest).findLast(({ startLine }) => startLine <= line);
  if (!part) return undefined;
  const endLine = part.startLine + part.text.split('\n').length - 1;
  return line <= endLine ? { ...part, endLine } : undefined;
}
