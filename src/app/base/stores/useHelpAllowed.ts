import { useCallback } from 'react';
import type { ErrorSource } from '../../../help/errors/KnownError.ts';
import { useCan } from './permissions.ts';

/** Returns whether errors of a source get help. Help with an error of the cluster tells its cause. */
export function useHelpAllowed(): (source: ErrorSource) => boolean {
  const repairs = useCan('repair');
  const showsCauses = useCan('seeCauses');
  return useCallback(
    (source) => repairs && (showsCauses || (source !== 'cluster' && source !== 'api')),
    [repairs, showsCauses],
  );
}
