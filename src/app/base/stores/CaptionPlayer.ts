import type { Clock } from '../kit/Timer.ts';
import { Timer } from '../kit/Timer.ts';
import type { Owner, OwnerOf } from './Claims.ts';
import { Claims, drawsBeats } from './Claims.ts';
import { usePlayback } from './playback.ts';
import { READING_SPEEDS, useReading } from './reading.ts';
import type { CaptionNote, Scene, ViewScene } from './Scene.ts';
import { showClaim } from './sceneStore.ts';
import { useView } from './viewStore.ts';

/** The shortest beat, ms. */
const BEAT_MIN_MS = 450;
/** While the clock runs, a last beat keeps the caption this long from a scene that waits, ms. */
const LAST_BEAT_MS = 6000;

/** What an owner has claimed, and how far its scene has played. */
interface Claim extends Partial<Pick<ViewScene, 'onNext' | 'holdsClock' | 'giveWay'>> {
  readonly owner: Owner;
  readonly scene?: Scene;
  readonly note?: CaptionNote | undefined;
  /** Called when the reading time of the last beat has passed. */
  readonly onEnd?: () => void;
  /** Returns the beat to play at or after `from`. A press skips none. */
  readonly nextBeat?: (from: number) => number;
  beat: number;
  hasEnded?: boolean;
  /** It plays even while the clock is paused, until the user steps in it. */
  runsAlone?: boolean;
}

/** Shows the highest claim to the caption, and moves through its beats by time or by presses. */
export class CaptionPlayer {
  readonly #claims = new Claims<Claim>(() => this.#showHighest());
  #shown: Claim | undefined;
  readonly #beatTimer: Timer;
  readonly #giveWayTimer: Timer;
  /** Called when a view's beats have taken the caption. */
  readonly #viewClaimed: () => void;
  #deferred: (() => void) | undefined;

  constructor(clock: Clock, viewClaimed: () => void) {
    this.#beatTimer = new Timer(clock);
    this.#giveWayTimer = new Timer(clock);
    this.#viewClaimed = viewClaimed;
  }

  /** Is true while a view's beats are shown. The story then neither waits nor opens scenes. */
  get skipsStory(): boolean {
    return this.#shown !== undefined && drawsBeats(this.#shown.owner);
  }

  /** Is true while the scene that is shown has beats to be read. */
  get isPlaying(): boolean {
    return this.#shown?.scene !== undefined && !this.#shown.hasEnded;
  }

  /** Claims the caption for a view's scene, which plays from `beat`. Returns the release. */
  claim(owner: OwnerOf<'beats'>, scene: ViewScene, beat = 0): () => void {
    const runsAlone = !usePlayback.getState().playing;
    const release = this.#claims.add({ ...scene, owner, scene, beat, runsAlone });
    if (this.#shown?.owner === owner) this.#viewClaimed();
    return release;
  }

  /** Claims the caption for a sentence, behind which the story goes on. Returns the release. */
  claimNote(owner: OwnerOf<'note'>, note: CaptionNote): () => void {
    return this.#claims.add({ owner, note, beat: 0 });
  }

  /** Keeps lower claims from the caption, so that it shows the story. Returns the release. */
  claimStory(owner: Exclude<OwnerOf<'story'>, 'story'>): () => void {
    return this.#claims.add({ owner, beat: 0 });
  }

  /** Claims the caption and the stage for `ScenePlayer`. Returns the release. */
  claimStage(scene: Scene, how: Omit<Claim, 'owner' | 'scene'>): () => void {
    return this.#claims.add({ owner: 'scene', scene, ...how });
  }

  /** Calls `f` now, or when the scene that holds the clock was read, so that nothing happens unseen. */
  whenRead(f: () => void): void {
    const claim = this.#shown;
    const isUnread = claim?.owner === 'scene' ? this.isPlaying : this.#beatTimer.running;
    if (claim?.holdsClock && isUnread) this.#deferred = f;
    else f();
  }

  /** Handles a press. Returns false if it goes beyond the beats, and no view takes it. */
  forward(): boolean {
    const claim = this.#shown;
    if (!claim?.scene) return false;
    if (claim.beat < claim.scene.beats.length - 1) this.goTo(claim.beat + 1);
    else if (claim.onNext) claim.onNext();
    else this.#end(claim);
    return claim.onNext !== undefined || !claim.hasEnded;
  }

  /** Shows a beat that the user chose. */
  goTo(beat: number): void {
    const claim = this.#shown;
    if (!claim?.scene) return;
    claim.runsAlone = false;
    this.#showBeat(claim, beat);
  }

  /** Lets the beats follow each other by time while the story plays, and stops that otherwise. */
  resume(): void {
    this.#offerWay();
    this.#beatTimer.clear();
    const claim = this.#shown;
    if (!claim?.scene || claim.hasEnded) return;
    const alone = claim.runsAlone && !useView.getState().presenting;
    if (!alone && !usePlayback.getState().playing) return;
    const { beats } = claim.scene;
    const ms = beats[claim.beat]!.ms * READING_SPEEDS[useReading.getState().speed];
    const next = (): void => {
      const from = claim.beat + 1;
      if (from < beats.length) return this.#showBeat(claim, claim.nextBeat?.(from) ?? from);
      this.#end(claim);
      claim.onEnd?.();
    };
    this.#beatTimer.set(next, Math.max(BEAT_MIN_MS, ms));
  }

  #showHighest(): void {
    const [highest] = this.#claims.ranked;
    if (highest === this.#shown) return this.#offerWay();
    this.#shown = highest;
    this.#giveWayTimer.clear();
    this.#runDeferred();
    showClaim(highest);
    this.resume();
  }

  #showBeat(claim: Claim, beat: number): void {
    claim.beat = beat;
    claim.hasEnded = false;
    showClaim(claim);
    this.resume();
  }

  #end(claim: Claim): void {
    this.#beatTimer.clear();
    claim.hasEnded = true;
    this.#runDeferred();
  }

  /** Asks the owner to release a scene at its last beat, while the clock runs and other beats wait. */
  #offerWay(): void {
    const [claim, ...waiting] = this.#claims.ranked;
    const isOver = claim?.scene && claim.beat === claim.scene.beats.length - 1;
    const isDue = isOver && usePlayback.getState().playing && waiting.some((c) => c.scene);
    if (!isDue || !claim.giveWay) this.#giveWayTimer.clear();
    else if (!this.#giveWayTimer.running) this.#giveWayTimer.set(claim.giveWay, LAST_BEAT_MS);
  }

  #runDeferred(): void {
    const f = this.#deferred;
    this.#deferred = undefined;
    if (usePlayback.getState().seeking === 0) f?.();
  }
}
