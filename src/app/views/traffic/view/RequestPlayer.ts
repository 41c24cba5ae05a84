import type { TextKeys } from '../../../base/kit/translate.ts';
import type { PathSetting } from '../../../../protocol/requestPath.ts';
import type { WholeRequest } from '../../../../protocol/wholeRequest.ts';
import { Timer } from '../../../base/kit/Timer.ts';
import { pageClock } from '../../../base/kit/pageClock.ts';
import { director } from '../../../base/stores/Director.ts';
import type { Beat } from '../../../base/stores/Scene.ts';
import { useScene } from '../../../base/stores/sceneStore.ts';
import { setLeg, useTrafficTab } from '../../../base/stores/trafficTab.ts';
import { useCaptionLink } from '../captionLink.ts';
import type { ServiceCount } from '../path/assumed.ts';
import { QUICK_MS } from '../path/steps.ts';
import { seriesOf, SLOTS } from '../path/tally.ts';
import { legBeats, legBeside, legLink } from './legCaptions.ts';
import { runCaption } from './runCaption.ts';
import {
  clearTally,
  countRequest,
  drawQuickRequest,
  drawRequest,
  queueRequests,
  useTraffic,
} from './trafficStore.ts';

/** Returns a caption of the view itself, by its key in `trafficView.json`. */
export function note(
  key: TextKeys['trafficView'],
  result: NonNullable<Beat['result']>,
  params: Beat['params'] = {},
): Beat {
  return { name: 'trafficView:name', caption: `trafficView:${key}`, params, ms: 0, result };
}

/** Shows requests in the picture, counts them, and has the caption while the path is on the screen. */
export class RequestPlayer {
  /** Is false in a small block, which shows one leg and does not leave it. */
  hasLegs = true;
  readonly #onNext: () => void;
  #beats: readonly Beat[] = [];
  /** The beat at which the captions go on when the path is on the screen again. */
  #beat = 0;
  #isVisible = false;
  #release: (() => void) | undefined;
  #series = '';
  #count: ServiceCount = { services: 1, own: 1 };
  /** Requests that wait for their turn in a quick run. */
  #waiting: WholeRequest[] = [];
  readonly #timer = new Timer(pageClock);

  /** `onNext` handles a press after the last beat of the last leg. */
  constructor(onNext: () => void) {
    this.#onNext = onNext;
  }

  /** Is true while the caption says why an action failed. */
  get explainsFailure(): boolean {
    return this.#beats[0]?.caption.startsWith('trafficView:obstacle.') === true;
  }

  /** Takes the caption, or leaves it to the race or the story. */
  setVisible(isVisible: boolean, hasLegs = true): void {
    this.hasLegs = hasLegs;
    const { scene, beat } = useScene.getState();
    if (scene?.beats === this.#beats) this.#beat = beat;
    this.#isVisible = isVisible;
    this.#say(this.#beats, this.#beat);
  }

  /** Takes the assumed number of Services. The drawn request's captions follow it, and keep their beat. */
  setCount(count: ServiceCount): void {
    this.#count = count;
    const { whole, quick } = useTraffic.getState();
    const beats = whole && !quick ? this.#beatsOf(whole) : this.#beats;
    if (JSON.stringify(beats) === JSON.stringify(this.#beats)) return;
    const { scene, beat } = useScene.getState();
    this.#say(beats, scene?.beats === this.#beats ? beat : this.#beat);
  }

  /** Shows a caption without a request. */
  say(beat: Beat): void {
    this.#endRun();
    drawRequest(undefined);
    if (JSON.stringify([beat]) !== JSON.stringify(this.#beats)) this.#say([beat]);
  }

  /** Drops the counts unless they belong to a setting. */
  startSeries(setting: PathSetting | undefined): void {
    const series = setting ? seriesOf(setting) : '';
    if (setting && series === this.#series) return;
    this.#series = series;
    this.#waiting = [];
    clearTally();
  }

  count(request: WholeRequest): void {
    if (request.path) this.startSeries(request.path.setting);
    countRequest(request);
  }

  /** Plays the open leg of a request. A newer result of the same request goes on at its beat. */
  play(request: WholeRequest): void {
    const shown = useTraffic.getState().whole;
    const isUpdate = shown?.id === request.id && shown !== request;
    this.#endRun();
    this.count(request);
    const beats = this.#beatsOf(request);
    drawRequest(request);
    this.#say(beats, isUpdate ? Math.min(useScene.getState().beat, beats.length - 1) : 0);
  }

  /** Plays the drawn request in the leg that has just opened. */
  replay(): void {
    const { whole } = useTraffic.getState();
    if (!whole) return;
    this.#endRun();
    drawRequest(whole);
    this.#say(this.#beatsOf(whole));
  }

  /** Plays requests one after the other, without their captions. */
  run(requests: readonly WholeRequest[]): void {
    this.#endRun();
    for (const earlier of requests.slice(0, -SLOTS)) this.count(earlier);
    const shown = requests.slice(-SLOTS);
    this.startSeries(shown[0]?.path?.setting);
    this.#waiting = shown;
    queueRequests(shown);
    const count = requests.length;
    const answered = requests.filter((r) => r.ok);
    const pods = new Set(answered.map((r) => r.crossing?.server.ip)).size;
    const failed = count - answered.length;
    const end = failed > 0 ? 'run.failed' : runCaption(requests.at(-1)?.path, pods);
    this.#say([note('run', 'waiting', { count })]);
    this.#next(note(end, failed > 0 ? 'failed' : 'good', { count, pods, failed }));
  }

  #beatsOf(request: WholeRequest): readonly Beat[] {
    return legBeats(
      request,
      useTrafficTab.getState().leg,
      useTraffic.getState().later,
      this.#count,
    );
  }

  /** Steps into the next or the previous leg. Returns false if there is none. */
  #cross(direction: 1 | -1): boolean {
    const { whole, quick } = useTraffic.getState();
    const leg = whole && legBeside(whole, useTrafficTab.getState().leg, direction);
    if (!leg || quick || !this.hasLegs) return false;
    if (direction < 0) director.pause();
    setLeg(leg);
    director.captions.goTo(direction > 0 ? 0 : this.#beats.length - 1);
    return true;
  }

  #next(end: Beat): void {
    const request = this.#waiting.shift();
    if (!request) return this.#say([end]);
    this.count(request);
    drawQuickRequest(request);
    this.#timer.set(() => this.#next(end), QUICK_MS);
  }

  /** The requests of a run were all sent, so those that were not shown yet still count. */
  #endRun(): void {
    this.#timer.clear();
    for (const request of this.#waiting.splice(0)) this.count(request);
  }

  #say(beats: readonly Beat[], beat = 0): void {
    this.#beats = beats;
    this.#beat = beat;
    if (!this.#isVisible || beats.length === 0) return this.#release?.();
    const { whole, quick } = useTraffic.getState();
    const link = whole && !quick && this.hasLegs && legLink(whole, useTrafficTab.getState().leg);
    const scene = {
      kind: 'path',
      beats,
      onNext: () => this.#cross(1) || this.#onNext(),
      onBack: () => this.#cross(-1),
      ...(link && { link }),
      ...useCaptionLink.getState(),
    };
    this.#release = director.captions.claim('path', scene, beat);
  }
}
