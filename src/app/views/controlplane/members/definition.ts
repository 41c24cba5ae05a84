import type { LossRun } from '../../../../protocol/failover.ts';
import { readLosses, survivedBy } from './losses.ts';
import { translate } from '../../../base/kit/translate.ts';
import type { PictureEntry } from '../../../base/picture/PictureEntry.ts';
import { shownAt } from '../../../base/picture/shownAt.ts';
import type { MembersFields } from './traits.ts';

interface Ended {
  /** How clusters with the chosen numbers of members lose their machines. */
  readonly losses: readonly LossRun[];
}

function values(runs: readonly LossRun[]) {
  const run = runs.at(-1)!;
  return { members: run.steps[0]!.members.length, quorum: run.quorum, tolerated: survivedBy(run) };
}

/** How many machines etcd can lose. The values are those of the last row. */
export const entry: PictureEntry<readonly LossRun[], MembersFields, undefined, Ended> = {
  ...shownAt({ view: 'cluster' }),
  end: async ({ picture, order }) => ({ losses: await readLosses(picture.members, order) }),
  read: async ({ action }) => action.losses!,
  values,
  sentence: (runs) => translate('runScene:members', values(runs)),
  drawing: async () => (await import('./MemberRows.tsx')).MemberRows,
};
