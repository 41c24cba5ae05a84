import { useMemo } from 'react';
import type { Application } from '../../../../../protocol/application.ts';
import { useApplication } from '../../../../base/stores/applicationStore.ts';
import { useCan } from '../../../../base/stores/permissions.ts';
import type { Changes, ObjectChange } from '../layout/Changes.ts';
import { changesSince, subjectOf } from './lastAction.ts';

/** What the user's last action means for the live diagram. */
export interface LiveChanges {
  /** When it began; 0 without one. */
  readonly at: number;
  /** The application before it, if the view was open then. */
  readonly before: Application | undefined;
  readonly changes: Changes;
  readonly subject: readonly string[];
}

/** Returns what the last action has changed. While causes are hidden there is nothing, as it may have set the fault. */
export function useLiveChanges(facts: Application): LiveChanges {
  const showsCauses = useCan('seeCauses');
  const at = useApplication((s) => s.action?.effects.at ?? 0);
  const action = useApplication((s) => (showsCauses ? s.action : undefined));
  // As texts, they keep their identity while the facts change in other ways.
  const changed = useMemo(
    () => JSON.stringify(action ? [...changesSince(action, facts)] : []),
    [action, facts],
  );
  const keys = JSON.stringify(action ? subjectOf(action.effects) : []);
  const changes = useMemo((): Changes => {
    const objects = new Map(JSON.parse(changed) as [string, ObjectChange][]);
    return { objects, side: 'both' };
  }, [changed]);
  const subject = useMemo(() => JSON.parse(keys) as string[], [keys]);
  const before = action?.before;
  return useMemo(() => ({ at, before, changes, subject }), [at, before, changes, subject]);
}
