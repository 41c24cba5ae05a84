import { useEffect } from 'react';
import { create } from 'zustand';
import { fetchLate, reportUnloaded } from '../../../base/kit/fetchLate.ts';
import type { draftCode } from './draftCode.ts';

const useLoaded = create<{ readonly draftCode?: typeof draftCode }>(() => ({}));

/** Returns the code for drafts and for the editor's marks, if it is needed and has loaded. */
export function useDraftCode(isNeeded: boolean): typeof draftCode | undefined {
  useEffect(() => {
    if (isNeeded)
      fetchLate(() => import('./draftCode.ts')).then(
        ({ draftCode }) => useLoaded.setState({ draftCode }),
        reportUnloaded,
      );
  }, [isNeeded]);
  return useLoaded((s) => (isNeeded ? s.draftCode : undefined));
}
