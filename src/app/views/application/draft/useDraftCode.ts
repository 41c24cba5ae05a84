import { useEffect } from 'react';
import { create } from 'zustand';
import { reportFailure } from '../../../base/stores/failureStore.ts';
import type { draftCode } from './draftCode.ts';

const useLoaded = create<{ readonly draftCode?: typeof draftCode }>(() => ({}));

/** Returns the code for drafts and for the editor's marks, if it is needed and has loaded. */
export function useDraftCode(isNeeded: boolean): typeof draftCode | undefined {
  useEffect(() => {
    if (isNeeded)
      import('./draftCode.ts').then(
        ({ draftCode }) => useLoaded.setState({ draftCode }),
        reportFailure,
      );
  }, [isNeeded]);
  return useLoaded((s) => (isNeeded ? s.draftCode : undefined));
}
