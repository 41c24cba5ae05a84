import type { Journey, Stop } from '../../../../protocol/journey.ts';
import { parseKey } from '../../../../protocol/keys.ts';
import { fileToLight, lightField } from '../../../panels/editor/text/showField.ts';
import { useCluster, useClustersBegun } from '../../../base/stores/clusterStore.ts';
import { useContextOf } from '../../../base/stores/contextStore.ts';
import { director } from '../../../base/stores/Director.ts';
import { unlightLines, useEditor } from '../../../base/stores/editorStore.ts';
import { can, onPermission } from '../../../base/stores/permissions.ts';
import { usePlayback } from '../../../base/stores/playback.ts';
import { useProblems } from '../../../base/stores/problemStore.ts';
import type { Beat, ViewScene } from '../../../base/stores/Scene.ts';
import { useScene } from '../../../base/stores/sceneStore.ts';
import { useView } from '../../../base/stores/viewStore.ts';
import type { Story } from '../../../base/story/Hop.ts';
import {
  forgetReached,
  holdColumns,
  keepUnfolded,
  markReached,
  useApplication,
} from '../../../base/stores/applicationStore.ts';
import {
  addTried,
  drawJourney,
  forgetRequests,
  isUnderWay,
  outdateRequests,
  reachStop,
  typeAddress,
  useRequest,
} from './requestStore.ts';
import { callerOf, isGood, isOnPurpose } from './results.ts';
import { showPackets } from './showPackets.ts';
import { note, stopBeats, symptomBeat } from './stopBeats.ts';
import { workloadOf } from './workloadOf.ts';

const WRITES: ReadonlySet<string> = new Set(['POST', 'PUT', 'PATCH', 'DELETE']);

const forgetAddress = (): void => typeAddress(undefined);

/** Moves the dot through the stops of a request, and has the caption until the user's next change. */
class JourneyPlayer {
  /** The root of the newest request. */
  root = 0;
  #isVisible = false;
  #scene: ViewScene | undefined;
  #releaseClaim: (() => void) | undefined;
  /** The beats of `#scene` are the stops of the drawn request. */
  #hasStops = false;
  /** The root of the story when the caption was taken. */
  #story = 0;
  #again: (() => Promise<void>) | undefined;
  #needed: readonly string[] = [];
  #lit: readonly number[] | undefined;

  constructor() {
    useScene.subscribe(({ scene, beat }) => {
      if (scene && scene === this.#scene && this.#hasStops) this.#reach(beat);
    });
    usePlayback.subscribe(({ story }, was) => {
      if (!story || story === was.story || !this.#isLater(story)) return;
      if (story.hops.some((hop) => WRITES.has(hop.verb))) this.#outdate(story.root);
      else if (this.#scene && story.root !== was.story?.root) this.#finish();
    });
    useView.subscribe(({ pace }, was) => pace !== was.pace && this.#scene && this.#resume());
    useCluster.subscribe(({ epoch }, was) => epoch !== was.epoch && this.#forget());
    useClustersBegun.subscribe(forgetAddress);
    onPermission('ownCluster', forgetAddress);
    useContextOf.subscribe(({ profile }, was) => profile !== was.profile && forgetAddress());
    onPermission('seeCauses', () => this.clear());
  }

  /** Lets requests have the caption until the returned function is called. One that is under way goes on. */
  attach(): () => void {
    this.#isVisible = true;
    this.#resume();
    return () => {
      this.#isVisible = false;
      this.#release();
    };
  }

  /** Takes the caption for a request that has no result yet. */
  expect(root: number): void {
    if (root === this.root) return;
    this.root = root;
    this.#draw(undefined, 0);
    this.#claim([{ ...note('underWay', 'waiting'), silent: true }]);
  }

  /** Returns the caption to the story if it waits for a command that has sent no request after all. */
  withdraw(root: number): void {
    if (root === this.root) this.clear();
  }

  /** Says why a request could not be sent. */
  explain(message: string): void {
    this.#draw(undefined, 0);
    this.#claim([note('notSent', 'failed', { message })]);
  }

  /** Adds a request to the list of the last ones. */
  record(journey: Journey): void {
    addTried(journey);
    if (!isGood(journey)) return;
    const { namespaces } = useApplication.getState().facts ?? {};
    const keys = journey.stops.flatMap(({ at }) => (at ? workloadOf(at, namespaces) : []));
    markReached(keys);
  }

  /** Draws a request. A newer result of the same request goes on at its stop. `again` repeats it. */
  play(journey: Journey, again?: () => Promise<void>): void {
    const { journey: shown, stop } = useRequest.getState();
    const isUpdate = shown?.root === journey.root;
    const last = journey.stops.length - 1;
    this.#again = again;
    this.record(journey);
    this.#draw(journey, !can('seeCauses') ? last : isUpdate ? Math.min(stop, last) : 0);
    if (!isUpdate || this.#scene) this.#narrate(journey);
  }

  /** Shows a stop that the user chose, and waits there. */
  goTo(stop: number): void {
    const { journey } = useRequest.getState();
    if (!journey) return;
    director.pause();
    if (!this.#scene) this.#narrate(journey);
    director.captions.goTo(stop);
  }

  /** Removes the trail, and leaves the caption to the story. */
  clear(): void {
    this.#release();
    this.#draw(undefined, 0);
  }

  #forget(): void {
    this.clear();
    this.root = 0;
    this.#story = 0;
    forgetRequests();
    forgetReached();
    // Each lesson has a new cluster under the same name.
    if (!can('ownCluster')) forgetAddress();
  }

  /** Removes the trail after a change, since the request might now go another way. */
  #outdate(changed: number): void {
    if (changed <= useRequest.getState().changed) return;
    outdateRequests(changed);
    this.clear();
  }

  /** Two stories belong to a request: `exec` waits for output, and `kubectl run --rm` deletes its Pod. */
  #isLater({ root, hops: [first] }: Story): boolean {
    if (root <= Math.max(this.root, this.#story)) return false;
    const { journey, sending } = useRequest.getState();
    const client = journey?.from ? parseKey(journey.from).name : undefined;
    const isRemoval = first?.verb === 'DELETE' && first.object.endsWith(`/${client}`);
    return !sending && !isRemoval && !first?.to.endsWith('/kubelet');
  }

  /** Leaves the whole trail on the diagram, and the caption to the story. */
  #finish(): void {
    const { journey } = useRequest.getState();
    this.#release();
    if (journey) this.#draw(journey, journey.stops.length - 1);
  }

  #resume(): void {
    const state = useRequest.getState();
    if (state.journey && (this.#scene || isUnderWay(state))) this.#narrate(state.journey);
  }

  #narrate(journey: Journey): void {
    if (!can('seeCauses') || journey.stops.length === 0) return this.#claim([symptomBeat(journey)]);
    const { namespaces } = useApplication.getState().facts ?? {};
    const isFault = (i: number): boolean =>
      !isOnPurpose(
        journey.stops[i]!,
        workloadOf(callerOf(journey, i), namespaces),
        useProblems.getState(),
      );
    this.#claim(stopBeats(journey, useView.getState().pace === 'story', isFault), journey);
  }

  #claim(beats: readonly Beat[], journey?: Journey): void {
    if (!this.#isVisible) return;
    const act = (): void => void showPackets(journey!, useRequest.getState().stop);
    const link = journey?.stops.some((s) => s.sender) && {
      link: { text: 'request:packets' as const, act },
    };
    this.#scene = {
      kind: 'path',
      beats,
      onNext: () => void this.#next(),
      giveWay: () => this.#finish(),
      ...link,
    };
    this.#hasStops = journey !== undefined;
    this.#story = usePlayback.getState().story?.root ?? 0;
    this.#releaseClaim = director.captions.claim(
      'request',
      this.#scene,
      journey ? useRequest.getState().stop : 0,
    );
  }

  #release(): void {
    if (!this.#scene) return;
    this.#scene = undefined;
    this.#light(undefined);
    holdColumns(false);
    this.#releaseClaim?.();
  }

  /** Handles a press after the last stop. A repeated request waits at its first stop. */
  async #next(): Promise<void> {
    const { journey, sending } = useRequest.getState();
    if (sending) return;
    if (!this.#again || !journey) return this.#finish();
    await this.#again();
    if (this.#scene) director.captions.goTo(0);
  }

  #draw(journey: Journey | undefined, stop: number): void {
    drawJourney(journey, stop);
    const former = this.#needed;
    this.#needed = can('seeCauses') ? (journey?.stops.map((s) => s.at).filter(Boolean) ?? []) : [];
    holdColumns(isUnderWay(useRequest.getState()));
    keepUnfolded(this.#needed, former);
  }

  #reach(stop: number): void {
    reachStop(stop);
    const state = useRequest.getState();
    holdColumns(isUnderWay(state));
    this.#light(state.journey?.stops[stop]?.field);
  }

  /** Lights the deciding field if an open file has it. */
  #light(field: Stop['field']): void {
    unlightLines(this.#lit);
    const file = field && fileToLight(field.object);
    if (file) lightField(file, field.object, field.path);
    this.#lit = file && useEditor.getState().lit;
  }
}

export const player = new JourneyPlayer();
