import type { FieldPath } from '../../../../protocol/problems.ts';
import type { Rollout } from '../../../../protocol/rollout.ts';
import { pageClock } from '../../../base/kit/pageClock.ts';
import { repeatAsking } from '../../../base/session/repeatAsking.ts';
import { director } from '../../../base/stores/Director.ts';
import { reportFailure } from '../../../base/stores/failureStore.ts';
import { can } from '../../../base/stores/permissions.ts';
import { useScene } from '../../../base/stores/sceneStore.ts';
import { fileToLight, lightFields } from '../../../panels/editor/text/showField.ts';
import { session } from '../../../base/session/session.ts';
import { readCluster } from '../../../base/stores/clusterStore.ts';
import { onSeconds } from '../../../base/stores/onSeconds.ts';
import { useProblems } from '../../../base/stores/problemStore.ts';
import { readTime } from '../../../base/stores/timeStore.ts';
import { setOpenedRollout, useApplication } from '../../../base/stores/applicationStore.ts';
import { useLoad } from '../load/loadStore.ts';
import { useRequest } from '../request/requestStore.ts';
import { isStuck } from './isStuck.ts';
import { rolloutBeat } from './rolloutBeat.ts';
import { leadingRollout, rolloutId, showRollouts, useRollouts } from './rolloutStore.ts';
import { subviewTraits } from '../subviewTraits.ts';

/** A rollout stays after its end until both times have passed: the cluster's in µs, the real in ms. */
const STAYS_US = 30e6;
const STAYS_MS = 30_000;
/** While nothing changes, a caption returns to the story after this time, ms; while paused, of the cluster. */
const CAPTION_MS = 10_000;
/** A press of Step runs at most this many hops to reach the next column. */
const HOPS_MAX = 200;

const workloads = () => useApplication.getState().facts?.namespaces.flatMap((n) => n.workloads);

async function ask(): Promise<readonly Rollout[]> {
  if (!workloads()?.length) return [];
  const mixed = workloads()?.filter((w) => w.pods.some((p) => !p.updated)) ?? [];
  const lasting = useRollouts.getState().all.filter((r) => r.endedAt === 0);
  const all = await session.order({
    ask: 'rollouts',
    keys: [...mixed, ...lasting].map((w) => w.key),
  });
  // An open picture goes on showing the present Pods when its rollout has left the history.
  const key = useApplication.getState().rollout;
  if (key === '' || all.some((r) => r.key === key)) return all;
  const atRest = await session.order({ ask: 'rollout', key });
  return atRest ? [atRest, ...all] : all;
}

async function stepToNextColumn({ key, columns }: Rollout): Promise<void> {
  for (let i = 0; i < HOPS_MAX; i++) {
    await session.order({ ask: 'step', n: 1, of: 'hop' });
    const now = (await ask()).find((r) => r.key === key);
    if (!now || now.endedAt > 0 || now.columns.at(-1)!.revision !== columns.at(-1)!.revision)
      return;
  }
}

function lightLines({ key, image }: Rollout): void {
  const strategy = key.startsWith('Deployment/') ? 'strategy' : 'updateStrategy';
  const limits = ['maxSurge', 'maxUnavailable', 'partition'];
  const paths: FieldPath[] = [
    ...(image ? [['spec', 'template', 'spec', 'containers', image.container, 'image']] : []),
    ['spec', strategy, 'type'],
    ...limits.map((field) => ['spec', strategy, 'rollingUpdate', field]),
  ];
  const file = fileToLight(key);
  if (file && (!image || file.text.includes(image.name))) lightFields(file, key, paths);
}

/** Returns a rollout with the columns that have left etcd's history since the last answer. */
function withEarlier(r: Rollout, known: Rollout | undefined): Rollout {
  if (r.began > 0 || !known || known.began === 0 || r.from.length === 0) return r;
  const last = known.columns.at(-1)!.revision;
  const columns = [...known.columns, ...r.columns.filter((c) => c.change && c.revision > last)];
  const sets = r.sets.map((s) => ({
    ...s,
    from: known.sets.find((k) => k.key === s.key)?.from ?? 0,
  }));
  return { ...r, began: known.began, columns, sets };
}

/** A new image for running replicas is worth the whole view. A restart or the fix of a broken workload is not. */
function opensByItself({ image, wanted, endedAt, columns }: Rollout): boolean {
  return image !== undefined && wanted > 1 && endedAt === 0 && columns[0]!.old > 0;
}

/** Chooses the rollouts that are shown, and writes their captions. */
class Following {
  #release: (() => void) | undefined;
  /** The real time at which each rollout was first seen ended, by id. */
  readonly #endedAt = new Map<string, number>();
  /** The epoch of the last answer, and the rollout whose lines were lit. */
  #epoch = -1;
  #lit = '';
  /** The rollouts that were in the last answer. Each opens only once, so that the user can close it. */
  #seen: readonly string[] = [];
  #said = { text: '', at: 0, now: 0 };

  take(answer: readonly Rollout[]): void {
    const drawn = new Set(workloads()?.map((w) => w.key));
    const isFirst = this.#epoch !== readCluster().epoch;
    if (drawn.size > 0) this.#epoch = readCluster().epoch;
    if (isFirst) this.#endedAt.clear();
    const known = isFirst ? [] : useRollouts.getState().all;
    const fresh = answer.map((r) =>
      withEarlier(
        r,
        known.find((k) => rolloutId(k) === rolloutId(r)),
      ),
    );
    const compacted = known.filter((k) => k.endedAt > 0 && !fresh.some((r) => r.key === k.key));
    const all = [...compacted, ...fresh].filter((r) => this.#stays(r, isFirst) && drawn.has(r.key));
    showRollouts(all);
    if (useApplication.getState().facts) this.#choosePicture(all);
    const { shows } = useApplication.getState();
    const isSilent = !can('seeCauses') || subviewTraits(shows).explainsRollouts;
    // The captions of a real cluster are its Events.
    if (can('seeInside')) this.#say(isSilent ? undefined : leadingRollout(useRollouts.getState()));
  }

  end(): void {
    this.#endCaption();
    showRollouts([]);
  }

  #choosePicture(all: readonly Rollout[]): void {
    const idOf = ({ key, to }: Rollout): string => `${key} ${to}`;
    const begun = all.findLast((r) => opensByItself(r) && !this.#seen.includes(idOf(r)));
    this.#seen = all.map(idOf);
    const { rollout: key, isRolloutPinned } = useApplication.getState();
    const opened = all.find((r) => r.key === key);
    const isPinned = isRolloutPinned && workloads()?.some((w) => w.key === key);
    if (isPinned) return;
    const isFree = !opened || opened.endedAt > 0;
    if (begun && isFree && can('seeCauses')) setOpenedRollout(begun.key);
    else if (!opened && key !== '') setOpenedRollout('');
  }

  /** What had ended before the view was opened gets no real time. */
  #stays(r: Rollout, isFirst: boolean): boolean {
    const { rollout, isRolloutPinned } = useApplication.getState();
    const isPinned = isRolloutPinned && rollout === r.key;
    if (r.endedAt === 0 || isPinned) return true;
    const seenAt = this.#endedAt.get(rolloutId(r)) ?? (isFirst ? -Infinity : pageClock.now());
    this.#endedAt.set(rolloutId(r), seenAt);
    return readTime().now - r.endedAt < STAYS_US || pageClock.now() - seenAt < STAYS_MS;
  }

  #say(r: Rollout | undefined): void {
    if (!r) return this.#endCaption();
    if (r.endedAt === 0 && this.#lit !== rolloutId(r)) lightLines(r);
    this.#lit = rolloutId(r);
    const beat = rolloutBeat(r, isStuck(useProblems.getState(), r));
    const [text, at] = [JSON.stringify(beat), pageClock.now()];
    const { now, running } = readTime();
    if (text === this.#said.text) {
      // The time of a caption that waits behind another one has not begun.
      if (this.#release && useScene.getState().owner !== 'rollout') this.#said = { text, at, now };
      const ms = running ? at - this.#said.at : (now - this.#said.now) / 1000;
      if (ms > CAPTION_MS) this.#endCaption();
      return;
    }
    const holdsClock = r.endedAt === 0 && useLoad.getState().flows.length === 0;
    const onNext = (): void => void stepToNextColumn(r).catch(reportFailure);
    const scene = { kind: 'rollout', beats: [beat], onNext, holdsClock };
    this.#release = director.captions.claim('rollout', scene);
    this.#said = { text, at, now };
  }

  #endCaption(): void {
    this.#release?.();
    this.#release = undefined;
  }
}

/** Keeps `useRollouts`, their caption and their lit lines current. Returns how to stop. */
export function followRollouts(): () => void {
  const following = new Following();
  const { refresh, stop } = repeatAsking(ask, (answer) => following.take(answer));
  const subscriptions = [
    onSeconds(refresh, () => useRollouts.getState().all.length === 0),
    useApplication.subscribe(({ facts, shows, rollout, isRolloutPinned }, was) => {
      const isChosen = isRolloutPinned && rollout !== was.rollout;
      if (isChosen || shows !== was.shows || facts?.namespaces !== was.facts?.namespaces) refresh();
    }),
    useProblems.subscribe(refresh),
    // A request is drawn on the diagram, also one from the terminal.
    useRequest.subscribe(({ journey }, was) => {
      if (journey && journey.root !== was.journey?.root) setOpenedRollout('');
    }),
  ];
  return () => {
    stop();
    for (const unsubscribe of subscriptions) unsubscribe();
    following.end();
  };
}
