import type { Story } from '../story/Hop.ts';
import type { Clock } from '../kit/Timer.ts';
import { Timer } from '../kit/Timer.ts';
import { readCluster, useCluster } from './clusterStore.ts';
import { reportFailure } from './failureStore.ts';
import { usePlayback } from './playback.ts';
import { READING_SPEEDS, useReading } from './reading.ts';
import type { CueOf, PinnedScene, Scene, SceneCue } from './Scene.ts';
import { clearScene, showBeat, showScene, useScene } from './sceneStore.ts';
import { useView } from './viewStore.ts';

/** How long a scene stays after its last beat, and the shortest beat, ms. */
const AFTER_MS = 1000;
const BEAT_MIN_MS = 450;

/** Opens the scenes of a story's hops, and moves through their beats by time or by presses. */
export class ScenePlayer {
  #cueOf: CueOf = () => undefined;
  readonly #timer: Timer;
  /** Called when the story may go on. */
  readonly #released: () => void;
  /** The cues of the scenes that were opened in the story `#root`, by hop. */
  readonly #opened = new Map<number, SceneCue>();
  #root = 0;
  /** The load in progress or its result. `hop` is 0 for a scene that the user opened. */
  #next: { readonly hop: number; loaded: boolean; scene?: Scene | undefined } | undefined;
  /** The hop of the open scene, or 0. */
  #hop = 0;
  #ended = false;
  /** The user opened the scene and has not stepped in it, so it plays even while the clock is paused. */
  #runsAlone = false;
  /** A scene that stays, while later hops need the map. */
  #hidden: Scene | undefined;
  #pinned: PinnedScene | undefined;
  #deferred: (() => void) | undefined;

  constructor(clock: Clock, released: () => void) {
    this.#timer = new Timer(clock);
    this.#released = released;
    useCluster.subscribe((cluster) => {
      const scene = this.#hidden ?? useScene.getState().scene;
      if (this.#ended && scene?.staysWhile?.(cluster) === false) this.close();
    });
  }

  /** Sets the rule for which hops have scenes; called once by the frame. */
  connect(cueOf: CueOf): void {
    this.#cueOf = cueOf;
  }

  /** Is true while a scene loads or has beats to show. */
  get holds(): boolean {
    if (this.#pinned) return false;
    return (
      this.#next?.loaded === false || (useScene.getState().scene !== undefined && !this.#ended)
    );
  }

  /** Is true while a scene that the user opened loads or has beats to show. Later hops do not close it. */
  get chosen(): boolean {
    return this.holds && (this.#next?.hop ?? this.#hop) === 0;
  }

  /** Is true while a view has the caption. The story then neither waits nor opens scenes. */
  get pinned(): boolean {
    return this.#pinned !== undefined;
  }

  /** Plays a view's scene from `beat`, also if the clock is paused. */
  pin(scene: PinnedScene, beat = 0): void {
    this.#runDeferred();
    this.#pinned = scene;
    this.#next = this.#hidden = undefined;
    this.#hop = 0;
    this.#runsAlone = !usePlayback.getState().playing;
    showScene(scene, beat);
    this.#show(beat);
  }

  /** Removes a view's scene, so that the story has the caption again. */
  unpin(): void {
    this.#pinned = undefined;
    this.reset();
  }

  /** Calls `f` now, or when a hop's scene no longer covers the map, so that nothing happens behind it. */
  whenMapShows(f: () => void): void {
    const { scene } = useScene.getState();
    const isRead = this.#pinned?.holdsClock && this.#timer.running;
    if (isRead || (scene && !scene.OnMap && this.holds && this.#hop > 0)) this.#deferred = f;
    else f();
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
    if (this.#pinned) return;
    const next = this.#next;
    if (next?.hop === n && next.loaded) return this.#begin(story, beat);
    const cue = this.#cue(story, n);
    if (cue) this.#load(n, cue.load, () => this.#begin(story, beat));
    else this.#hide();
  }

  /** Opens a scene that the user asked for, at `beat` (-1: the last). */
  open(load: SceneCue['load'], beat = 0): void {
    this.#load(0, load, () => this.#begin(undefined, beat));
  }

  /** Shows the next beat. Returns false if there is none, so that the press belongs to the story. */
  forward(): boolean {
    if (this.#next?.loaded === false) return true;
    const { scene, beat } = useScene.getState();
    if (scene && beat < scene.beats.length - 1) {
      this.goTo(beat + 1);
      return true;
    }
    if (this.#pinned && scene === this.#pinned) {
      this.#pinned.onNext();
      return true;
    }
    this.#timer.clear();
    this.#ended = true;
    this.#runDeferred();
    if (!scene || this.#hop > 0) return false;
    this.close();
    return true;
  }

  /** The hop of the open scene; 0 if the user opened it. */
  get hop(): number {
    return this.#hop;
  }

  /** Shows a beat that the user chose. */
  goTo(beat: number): void {
    this.#runsAlone = false;
    this.#show(beat);
  }

  #show(beat: number): void {
    this.#ended = false;
    showBeat(beat);
    this.resume();
  }

  /** Lets the beats follow each other by time while the story plays, and stops that otherwise. */
  resume(): void {
    const { scene, beat } = useScene.getState();
    if (!scene || this.#ended) return;
    this.#timer.clear();
    const alone = this.#runsAlone && !useView.getState().presenting;
    if (!alone && !usePlayback.getState().playing) return;
    const ms = scene.beats[beat]!.ms * READING_SPEEDS[useReading.getState().speed];
    const next =
      beat < scene.beats.length - 1 ? () => this.#show(beat + 1) : () => this.#end(scene);
    this.#timer.set(next, Math.max(BEAT_MIN_MS, ms));
  }

  /** Brings back a scene that stays, once the story has nothing to show. */
  idle(): void {
    const scene = this.#hidden;
    if (!scene || this.#timer.running) return;
    this.#timer.set(() => {
      this.#hidden = undefined;
      showScene(scene, scene.beats.length - 1);
    }, AFTER_MS);
  }

  /** Closes the scene and lets the story go on. */
  close(): void {
    const held = this.holds;
    this.cancel();
    if (held) this.#released();
  }

  /** Closes the scene; the caller continues the story. */
  cancel(): void {
    if (this.#pinned) return this.#backToPinned(this.#pinned);
    this.#timer.clear();
    this.#runDeferred();
    this.#next = this.#next?.hop ? { hop: this.#next.hop, loaded: true } : undefined;
    this.#hidden = undefined;
    clearScene();
  }

  /** Closes the scene and drops what was loaded, because the clock has jumped. */
  reset(): void {
    this.cancel();
    this.#next = undefined;
  }

  #cue(story: Story, n: number): SceneCue | undefined {
    if (story.root !== this.#root) {
      this.#opened.clear();
      this.#next = undefined;
      this.#root = story.root;
    }
    const hop = story.hops[n - 1];
    const isStory = useView.getState().pace === 'story' && !this.#pinned;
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
    this.#hop = hop;
    showScene(scene, 0);
    this.#runsAlone = hop === 0;
    this.#show(beat < 0 ? scene.beats.length - 1 : Math.min(beat, scene.beats.length - 1));
  }

  /** Closes a scene that the user has opened over a view's scene. */
  #backToPinned(scene: PinnedScene): void {
    if (useScene.getState().scene !== scene) this.pin(scene, scene.beats.length - 1);
  }

  #end(scene: Scene): void {
    this.#ended = true;
    this.#runDeferred();
    if (scene === this.#pinned) return;
    if (!scene.staysWhile?.(readCluster())) this.#timer.set(() => this.#remove(), AFTER_MS);
    this.#released();
  }

  #runDeferred(): void {
    const f = this.#deferred;
    this.#deferred = undefined;
    if (usePlayback.getState().seeking === 0) f?.();
  }

  #hide(): void {
    const { scene } = useScene.getState();
    if (scene?.staysWhile?.(readCluster())) this.#hidden = scene;
    this.#remove();
  }

  #remove(): void {
    if (this.#pinned) return this.#backToPinned(this.#pinned);
    this.#timer.clear();
    this.#ended = true;
    clearScene();
  }
}
