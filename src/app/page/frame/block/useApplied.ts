import { useEffect, useEffectEvent } from 'react';
import { useApplying } from '../../../panels/editor/apply/applying.ts';
import { useEditor } from '../../../base/stores/editorStore.ts';

/** Calls back when the API server has accepted all of the reader's Apply. */
export function useApplied(onApplied: () => void): void {
  const report = useEffectEvent(onApplied);
  useEffect(() => {
    return useEditor.subscribe(({ verdicts, active }, was) => {
      const results = verdicts[active];
      const isNew = results !== was.verdicts[active] && useApplying.getState().last?.id === active;
      if (isNew && results?.length && results.every((r) => r.ok)) report();
    });
  }, []);
}
