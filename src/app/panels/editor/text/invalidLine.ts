import { useMemo } from 'react';
import { decodeContent } from '../../../../engine/shell/text/decodeBytes.ts';
import type { EditorFile } from '../../../base/stores/editorStore.ts';
import { activeFile, useEditor } from '../../../base/stores/editorStore.ts';

/** Returns the first line of a file that is not UTF-8, or 0. Such a file is read-only, because typing would lose those bytes. */
export function invalidLine({ content = '' }: Pick<EditorFile, 'content'>): number {
  const decoded = decodeContent(content);
  return 'refused' in decoded && decoded.refused === 'encoding' ? decoded.line : 0;
}

/** Returns the same for the active file. */
export function useInvalidLine(): number {
  const content = useEditor((s) => activeFile(s).content);
  return useMemo(() => invalidLine({ content }), [content]);
}
