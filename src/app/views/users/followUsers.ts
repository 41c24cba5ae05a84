import { create } from 'zustand';
import type { UsersAnswer } from '../../../protocol/users.ts';
import { withMarks } from '../../../protocol/users.ts';
import { repeatAsking } from '../../base/session/repeatAsking.ts';
import { session } from '../../base/session/session.ts';
import { readCluster, useCluster, useClustersBegun } from '../../base/stores/clusterStore.ts';
import { can, onPermission } from '../../base/stores/permissions.ts';
import { useTrafficTab } from '../../base/stores/trafficTab.ts';
import { setStrip, useUsers } from '../../base/stores/usersStore.ts';

/** The rest between two questions, ms. */
const REST_MS = 300;

interface Answers {
  readonly users: UsersAnswer | undefined;
  /** While the page is in the past, the answer from the latest moment that it has seen. */
  readonly later: UsersAnswer | undefined;
}

const NONE: Answers = { users: undefined, later: undefined };

/** What the live strip draws. */
export const useAnswers = create<Answers>(() => NONE);

/** The branch of the answers. */
let branch: number | undefined;

useClustersBegun.subscribe(() => {
  useAnswers.setState(NONE);
  if (useUsers.getState().strip === 'open') setStrip('closed');
});

async function ask(): Promise<UsersAnswer | undefined> {
  // The commands that have prepared a lesson could give away its solution.
  const since = can('ownCluster') ? 0 : (readCluster().past?.from ?? 0);
  const { service } =
    useUsers.getState().strip === 'asked' ? useTrafficTab.getState().parties : { service: '' };
  const users = await session.order({ ask: 'users', since, service });
  return users && withMarks(users, () => can('seeMarks'));
}

function take(users: UsersAnswer | undefined): void {
  const { past, load } = readCluster();
  const old = useAnswers.getState();
  const newest = past?.inPast && past.branch === branch ? (old.later ?? old.users) : undefined;
  const later = newest && newest.until > (users?.until ?? 0) ? newest : undefined;
  branch = past?.branch;
  useAnswers.setState({ users, later });
  const { strip } = useUsers.getState();
  if (load && strip !== 'open') setStrip('open');
  else if (!load && !users && !later && strip === 'open') setStrip('closed');
}

/** Keeps the answers current. Returns how to stop. */
export function followUsers(): () => void {
  const followsClock = (): boolean => useAnswers.getState().users?.isRunning === true;
  const { refresh, refreshSoon, stop } = repeatAsking(ask, take, { restMs: REST_MS, followsClock });
  const stops = [
    stop,
    onPermission('seeMarks', refresh),
    // A command gets its mark even while the clock is paused.
    useCluster.subscribe((now, was) =>
      now.load !== was.load ? refresh() : now.past !== was.past && refreshSoon(),
    ),
  ];
  return () => stops.forEach((one) => one());
}
