import { closeOnEscape } from '../kit/escapeStack.ts';
import type { Clock } from '../kit/Timer.ts';
import { Timer } from '../kit/Timer.ts';
import type { Story } from '../story/Hop.ts';
import type { CaptionPlayer } from './CaptionPlayer.ts';
import { readCluster, useCluster } from './clusterStore.ts';
import { reportFailure } from './failureStore.ts';
import { usePlayback } from './playback.ts';
import type { CueOf, Scene, SceneCue } from './Scene.ts';
import type { ToldSteps } from './ToldSteps.ts';
import { useView } from './viewStore.ts';

/** How long a scene stays after its last beat, and waits before it comes back, ms. */
const AFTER_MS = 1000;
/** How often a scene that has ended checks whether the map has caught up, ms. */
const CATCH_UP_MS = 250;

/** A scene and its hop, which is 0 if the user opened it. */
interface HopScene {
  readonly scene: Scene;
  readonly hop: number;
}

/**
 * Opens and closes the scenes of a story's hops, and those that the user asks for. A scene belongs to
 * the view in which it was opened, and closes with it.
 */
export class ScenePlayer {
  #cueOf: CueOf = () => undefined;
  readonly #captions: CaptionPlayer;
  readonly #told: ToldSteps;
  readonly #timer: Timer;
  /** Called when the story may go on. */
  readonly #released: () => void;
  /** The cues of the scenes that were opened in the story `#root`, by hop. */
  readonly #opened = new Map<number, SceneCue>();
  #root = 0;
  /** The load in progress or its result. `hop` is 0 for a scene that the user opened. */
  #next: { readonly hop: number; loaded: boolean; scene?: Scene | undefined } | undefined;
  #open: HopScene | undefined;
  #release: (() => void) | undefined;
  /** Takes the scene off the stack of things that Escape closes. */
  #leaveStack: (() => void) | undefined;
  /** A scene that stays, while later hops need the map. */
  #hidden: HopScene | undefined;

  constructor(clock: Clock, captions: CaptionPlayer, told: ToldSteps, released: () => void) {
    this.#timer = new Timer(clock);
    this.#captions = captions;
    this.#told = told;
    this.#released = released;
    useCluster.subscribe((cluster) => {
      const staysWhile = this.#scene?.staysWhile;
      if (!this.#isPlaying && staysWhile?.(cluster) === false) this.close();
    });
    useView.subscribe(({ view, inPlace }, was) => {
      const losesMap = inPlace === 'controlplane' && was.inPlace !== inPlace;
      if (view !== was.view || (losesMap && this.#scene?.OnMap)) this.close();
    });
  }

  /** Sets the rule for which hops have scenes; called once by the frame. */
  connect(cueOf: CueOf): void {
    this.#cueOf = cueOf;
  }

  /** The open scene, also while it is hidden. */
  get #scene(): Scene | undefined {
    return (this.#hidden ?? this.#open)?.scene;
  }

  get #isPlaying(): boolean {
    return this.#open !== undefined && this.#captions.isPlaying;
  }

  /** Is true while a scene loads or has beats to show. */
  get holds(): boolean {
    return this.#next?.loaded === false || this.#isPlaying;
  }

  /** Is true while a scene that the user opened loads or has beats to show. Later hops do not close it. */
  get chosen(): boolean {
    return this.holds && (this.#next ?? this.#open)?.hop === 0;
  }

  /** The hop of the open scene; 0 if the user opened it, or if none is open. */
  get hop(): number {
    return this.#open?.hop ?? 0;
  }

  /** Returns the hop whose scene has already shown hop `n`, or 0. */
  coveredBy(story: Story, n: number): number {
    const hop = story.hops[n - 1];
    if (!hop || story.root !== this.#root) return 0;
    return [...this.#opened].findLast(([at, cue]) => at < n && cue.covers(hop))?.[0] ?? 0;
  }

  /** Returns whether hop `n` has a scene. */
  has(story: Story, n: number): boolean {
    return this.#cue(story, n) !== undefined;
  }

  /** Starts to load the scene of hop `n`. Returns whether the hop has to wait for it. */
  prepare(story: Story, n: number): boolean {
    if (this.#next?.hop === n && story.root === this.#root) return !this.#next.loaded;
    const cue = this.#cue(story, n);
    if (cue) this.#load(n, cue.load, () => this.#released());
    return cue !== undefined;
  }

  /** Returns whether a scene is loaded for hop `n`. */
  opensAt(n: number): boolean {
    return this.#next?.hop === n && this.#next.scene !== undefined;
  }

  /** Handles hop `n` being lit: opens its scene at `beat` (-1: the last), or makes room for the hop. */
  reach(story: Story, n: number, beat = 0): void {
    if (this.#captions.skipsStory) return;
    const next = this.#next;
    if (next?.hop === n && next.loaded) return this.#begin(story, beat);
    const cue = this.#cue(story, n);
    if (cue) this.#load(n, cue.load, () => this.#begin(story, beat));
    else this.#hide();
  }

  /** Opens a scene that the user asked for, at `beat` (-1: the last). */
  open(load: () => Promise<Scene | undefined>, beat = 0): void {
    this.#joinStack();
    this.#load(0, load, () => this.#begin(undefined, beat));
  }

  /** Opens a scene at the beat that `beatOf` finds in it, and stays there while the clock is paused. */
  reopen(load: SceneCue['load'], beatOf: (scene: Scene) => number): void {
    this.#joinStack();
    this.#load(0, load, () => {
      const beat = this.#next?.scene && beatOf(this.#next.scene);
      this.#begin(undefined, beat ?? 0);
      if (beat !== undefined) this.#captions.goTo(beat);
    });
  }

  /** Shows the next beat. Returns false if there is none, so that the press belongs to the story. */
  forward(): boolean {
    if (this.#next?.loaded === false || this.#captions.forward()) return true;
    this.#timer.clear();
    if (this.#open?.hop !== 0) return false;
    this.close();
    return true;
  }

  /** Brings back a scene that stays, once the story has nothing to show. */
  idle(): void {
    const hidden = this.#hidden;
    if (!hidden || this.#timer.running || this.holds || this.#captions.skipsStory) return;
    const bringBack = (scene: Scene | undefined): void => {
      if (this.#hidden !== hidden || this.holds || usePlayback.getState().reading) return;
      if (!scene?.staysWhile) return this.cancel();
      this.#hidden = undefined;
      this.#show({ ...hidden, scene }, scene.beats.length - 1, true);
    };
    const { scene } = hidden;
    this.#timer.set(
      () => (scene.renew ? void scene.renew().then(bringBack, reportFailure) : bringBack(scene)),
      AFTER_MS,
    );
  }

  /** Closes the scene and lets the story go on. */
  close(): void {
    const held = this.holds;
    this.cancel();
    if (held) this.#released();
  }

  /** Closes the scene, also one that loads or waits to come back; the caller continues the story. */
  cancel(): void {
    this.#next = this.#next?.hop ? { hop: this.#next.hop, loaded: true } : undefined;
    this.#hidden = undefined;
    this.#remove();
  }

  /** Closes the scene and drops what was loaded, because the clock has jumped. */
  reset(): void {
    this.cancel();
    this.#next = undefined;
  }

  /** Forgets the last story's scenes. After Undo or in a new cluster, another story may get its root. */
  beginStory(): void {
    this.#opened.clear();
  }

  #cue(story: Story, n: number): SceneCue | undefined {
    if (story.root !== this.#root) {
      this.#opened.clear();
      this.#next = undefined;
      this.#leaveStackIfClosed();
      this.#root = story.root;
    }
    const hop = story.hops[n - 1];
    const isStory = useView.getState().pace === 'story' && !this.#captions.skipsStory;
    const wanted = isStory && this.coveredBy(story, n) === 0;
    return hop && wanted ? this.#cueOf(hop, story) : undefined;
  }

  #load(hop: number, load: SceneCue['load'], then: () => void): void {
    const next = { hop, loaded: false };
    this.#next = next;
    const done = (scene?: Scene): void => {
      if (this.#next !== next) return;
      this.#next = { hop, loaded: true, scene };
      then();
    };
    // Without its scene, a hop is shown like any other.
    load().then(done, (error: unknown) => {
      reportFailure(error);
      done();
    });
  }

  #begin(story: Story | undefined, beat: number): void {
    const { hop = 0, scene } = this.#next ?? {};
    this.#next = undefined;
    if (!scene) {
      this.#hide();
      return this.#released();
    }
    const cue = story && this.#cue(story, hop);
    if (cue) this.#opened.set(hop, cue);
    if (scene.staysWhile || hop === 0) this.#hidden = undefined;
    else this.#hide();
    const last = scene.beats.length - 1;
    const from = beat < 0 ? last : Math.min(beat, last);
    this.#show({ scene, hop }, hop > 0 ? this.#told.nextBeat(scene.beats, from) : from, false);
  }

  #show(open: HopScene, beat: number, hasEnded: boolean): void {
    const { scene, hop } = open;
    this.#timer.clear();
    this.#open = open;
    this.#joinStack();
    this.#release = this.#captions.claimStage(scene, {
      beat,
      hasEnded,
      runsAlone: hop === 0,
      // Nothing may happen behind a hop's scene that covers the map.
      holdsClock: hop > 0 && !scene.OnMap,
      nextBeat: (from) => (hop > 0 ? this.#told.nextBeat(scene.beats, from) : from),
      onEnd: () => this.#end(scene),
    });
  }

  #end(scene: Scene): void {
    const remove = (): void => {
      // Meanwhile the user may go back to a beat.
      if (this.#isPlaying) return;
      if (this.hop > 0 && scene.isAheadOf?.(readCluster())) this.#timer.set(remove, CATCH_UP_MS);
      else this.#remove();
    };
    if (!scene.staysWhile?.(readCluster())) this.#timer.set(remove, AFTER_MS);
    this.#released();
  }

  #hide(): void {
    if (this.#open?.scene.staysWhile?.(readCluster())) this.#hidden = this.#open;
    this.#remove();
  }

  #remove(): void {
    this.#timer.clear();
    this.#open = undefined;
    this.#leaveStackIfClosed();
    this.#release?.();
  }

  #leaveStackIfClosed(): void {
    if (!this.#scene && this.#next?.hop !== 0) this.#leaveStack?.();
  }

  /** Lets Escape close the scene, also while it is hidden or the user is waiting for it. */
  #joinStack(): void {
    this.#leaveStack?.();
    this.#leaveStack = closeOnEscape(() => {
      (this.#open ?? this.#hidden)?.scene.onEscape?.();
      this.close();
    }, 'view');
  }
}
