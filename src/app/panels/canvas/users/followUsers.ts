import { handedIn } from '../../../base/session/handedIn.ts';
import { repeatAsking } from '../../../base/session/repeatAsking.ts';
import { session } from '../../../base/session/session.ts';
import { readCluster, useCluster } from '../../../base/stores/clusterStore.ts';
import { director } from '../../../base/stores/Director.ts';
import { reportFailure } from '../../../base/stores/failureStore.ts';
import { onSeconds } from '../../../base/stores/onSeconds.ts';
import { can } from '../../../base/stores/permissions.ts';
import { useProblems } from '../../../base/stores/problemStore.ts';
import { chooseWorkload, useUsers } from '../../../base/stores/usersStore.ts';
import { useView } from '../../../base/stores/viewStore.ts';
import { powerText } from '../powerText.ts';
import { describeLink } from '../../describe/describeLink.tsx';
import { pressPower } from './pressPower.ts';
import { readUsers, type UsersFacts } from './readUsers.ts';
import { type UsersNews, usersNews } from './usersNews.ts';

/** The rest between two readings while Pods change, ms. */
const REST_MS = 200;
/** A press of Step advances the clock by this much, µs. */
const STEP_US = 1e6;

const TO_PROBLEM = {
  text: 'usersMap:toProblem',
  act: () => void handedIn().nextProblem(),
} as const;

const hasProblems = (): boolean => useProblems.getState().length > 0;

/** Returns the one action that the caption offers. */
function linkOf({ beat, power, image }: UsersNews) {
  if (image && can('suggestActions')) return describeLink(image);
  if (power && can('change')) {
    const { target, isOn } = power;
    return { ...powerText(target, isOn), act: () => pressPower(target, isOn) };
  }
  return beat.result === 'failed' && hasProblems() ? TO_PROBLEM : undefined;
}

function claimCaption(facts: UsersFacts): () => void {
  const news = usersNews(facts, can('suggestActions'));
  const onNext = (): void =>
    void session.order({ ask: 'advance', us: STEP_US }).catch(reportFailure);
  const link = linkOf(news);
  return director.captions.claim('load', {
    kind: 'load',
    beats: [news.beat],
    onNext,
    ...(link && { link }),
  });
}

/** Reports the facts of the map with users, and keeps its caption current. Returns how to stop. */
export function followUsers(report: (facts: UsersFacts) => void): () => void {
  let facts: UsersFacts | undefined;
  let caption = { about: '', release: (): void => undefined };
  const { refresh, refreshSoon, stop } = repeatAsking(
    () => session.order({ ask: 'streams' }),
    (streams) => {
      if (!streams) return;
      const { selected, details } = useView.getState();
      const choices = { chosen: useUsers.getState().workload, selected, details };
      facts = readUsers(readCluster(), streams, choices, facts);
      report(facts);
      const about = JSON.stringify([usersNews(facts, true), hasProblems()]);
      if (about !== caption.about) caption = { about, release: claimCaption(facts) };
    },
    { restMs: REST_MS },
  );
  const stops = [
    stop,
    onSeconds(refreshSoon),
    useUsers.subscribe(({ workload }, was) => workload !== was.workload && refresh()),
    useView.subscribe(
      ({ selected, details }, was) =>
        (selected !== was.selected || details !== was.details) && refresh(),
    ),
    useCluster.subscribe(({ epoch, nodes, pods }, was) => {
      if (epoch !== was.epoch) refresh();
      else if (nodes !== was.nodes || pods !== was.pods) refreshSoon();
    }),
  ];
  return () => {
    for (const end of stops) end();
    caption.release();
    if (!readCluster().load) chooseWorkload('');
  };
}
