import { parseKey } from '../../../../protocol/keys.ts';
import type { LoadAnswer } from '../../../../protocol/load.ts';
import { pageClock } from '../../../base/kit/pageClock.ts';
import { repeatAsking } from '../../../base/session/repeatAsking.ts';
import { director } from '../../../base/stores/Director.ts';
import { reportFailure } from '../../../base/stores/failureStore.ts';
import type { Beat } from '../../../base/stores/Scene.ts';
import { useScene } from '../../../base/stores/sceneStore.ts';
import { fileWith } from '../../../panels/editor/change/findObject.ts';
import { lightField } from '../../../panels/editor/text/showField.ts';
import { session } from '../../../base/session/session.ts';
import { useCluster } from '../../../base/stores/clusterStore.ts';
import { onSeconds } from '../../../base/stores/onSeconds.ts';
import { selectWhenThere } from '../../../base/stores/selectWhenThere.ts';
import { readTime } from '../../../base/stores/timeStore.ts';
import { useApplication } from '../../../base/stores/applicationStore.ts';
import type { Flow } from './flows.ts';
import { flowsOf, sharesOf } from './flows.ts';
import type { Rescale } from './loadBeat.ts';
import { gaugesOf, loadBeat } from './loadBeat.ts';
import { replacesCaption } from './replacesCaption.ts';
import { clearLoad, NO_LOAD, showLoad } from './loadStore.ts';

/** How long the results of a stopped load and the news of a rescale stay, µs. */
const RESULTS_US = 60e6;
const RESCALE_US = 120e6;
/** A press of Step advances the clock by this much, µs. */
const STEP_US = 1e6;

interface Reading extends Pick<LoadAnswer, 'now' | 'load'> {
  readonly flows: readonly Flow[];
  readonly rescale: Rescale | undefined;
}

async function newestRescale(flows: readonly Flow[], now: number): Promise<Rescale | undefined> {
  const { facts } = useApplication.getState();
  const all = await Promise.all(
    (facts ? gaugesOf(flows, facts) : []).map(async (g) => {
      const key = parseKey(g.gauge.key).fullName;
      const decisions = await session.order({ ask: 'scaling', key });
      const decision = decisions.find((d) => d.desired !== d.current && now - d.at < RESCALE_US);
      return decision ? [{ ...g, decision }] : [];
    }),
  );
  return all.flat().sort((a, b) => b.decision.at - a.decision.at)[0];
}

async function read(): Promise<Reading> {
  const answer = await session.order({ ask: 'load' });
  const { now, load } = answer;
  const { facts } = useApplication.getState();
  const flows = facts ? flowsOf(answer, facts) : [];
  const isOld = load && load.stoppedAt > 0 && now - load.stoppedAt > RESULTS_US;
  return {
    now,
    load: isOld ? undefined : load,
    flows,
    rescale: await newestRescale(flows, now),
  };
}

function showArithmetic({ key }: Rescale['gauge']): void {
  const file = fileWith(key);
  if (file) lightField(file, key, ['spec', 'metrics']);
  selectWhenThere(key);
}

/** Writes a caption about the load every ten seconds. */
class LoadCaptions {
  #release: (() => void) | undefined;
  #last: { readonly beat: Beat; readonly at: number } | undefined;

  update({ load, flows, rescale }: Reading): void {
    const beat = loadBeat(load, flows, rescale);
    if (!beat) return this.end();
    const [at, last] = [pageClock.now(), this.#last];
    const ageMs = last && readTime().running ? at - last.at : Infinity;
    const isDue = !last || replacesCaption(beat, last.beat, ageMs);
    if (useScene.getState().owner === 'load' && !isDue) return;
    const link = rescale &&
      'metric' in beat.params && {
        link: { text: 'appLoad:arithmetic' as const, act: () => showArithmetic(rescale.gauge) },
      };
    const onNext = (): void =>
      void session.order({ ask: 'advance', us: STEP_US }).catch(reportFailure);
    const scene = { kind: 'load', beats: [beat], onNext, ...link };
    this.#release = director.captions.claim('load', scene);
    this.#last = { beat, at };
  }

  end(): void {
    this.#release?.();
    this.#last = undefined;
  }
}

/** Keeps `useLoad` and the load's caption current. Returns how to stop. */
export function followLoad(): () => void {
  const captions = new LoadCaptions();
  let isIdle = false;
  const { refresh, stop } = repeatAsking(read, (reading) => {
    const { now, load, flows } = reading;
    isIdle = !load && flows.length === 0;
    showLoad(isIdle ? NO_LOAD : { now, load, flows, shares: sharesOf(flows) });
    captions.update(reading);
  });
  const subscriptions = [
    onSeconds(refresh, () => isIdle),
    useCluster.subscribe(({ load }, was) => load !== was.load && refresh()),
    useApplication.subscribe(({ facts }, was) => {
      if (facts !== was.facts && !(was.facts && readTime().running)) refresh();
    }),
  ];
  return () => {
    stop();
    for (const unsubscribe of subscriptions) unsubscribe();
    captions.end();
    clearLoad();
  };
}
