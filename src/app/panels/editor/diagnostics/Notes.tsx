import { useDeferredValue, useMemo } from 'react';
import { activeFile, useEditor } from '../../../base/stores/editorStore.ts';
import { ImageAdvice } from '../images/ImageAdvice.tsx';
import { AdviceList } from './AdviceList.tsx';

/** Renders advice on the active file's text and images. */
export function Notes() {
  const file = useDeferredValue(useEditor(activeFile));
  return useMemo(
    () => (
      <>
        <AdviceList file={file} />
        <ImageAdvice file={file} />
      </>
    ),
    [file],
  );
}
