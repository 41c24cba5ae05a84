import type { Frame } from '../../../protocol/messages.ts';
import type { Pace } from '../../../protocol/Pace.ts';
import type { TraceRowView } from '../../../protocol/rows.ts';
import { pageClock } from '../kit/pageClock.ts';
import type { Clock } from '../kit/Timer.ts';
import { Timer } from '../kit/Timer.ts';
import type { Hop, Story } from '../story/Hop.ts';
import { changesPicture, isBacklog, ranAhead } from '../story/hopTimes.ts';
import { CaptionPlayer } from './CaptionPlayer.ts';
import { CaptionTimer } from './CaptionTimer.ts';
import { mirror, readCluster } from './clusterStore.ts';
import { reportFailure } from './failureStore.ts';
import { HopStepper } from './HopStepper.ts';
import { useReading } from './reading.ts';
import { recent } from './recent.ts';
import * as playback from './playback.ts';
import { captionHop, usePlayback } from './playback.ts';
import { ScenePlayer } from './ScenePlayer.ts';
import { useScene } from './sceneStore.ts';
import type { Seek, Seeker } from './SeekQueue.ts';
import { SeekQueue } from './SeekQueue.ts';
import { StoryFeed } from './StoryFeed.ts';
import { advanceClock, readTime } from './timeStore.ts';
import { ToldSteps } from './ToldSteps.ts';
import { traffic } from './traffic.ts';
import { captionMs } from './useSay.ts';
import { useView } from './viewStore.ts';

/** How long a hop travels at Story pace, ms of the viewer's time. */
export const HOP_MS = 450;
/** How far a rehearsal runs beyond the last known hop, and in the story of a fault, µs. */
const AHEAD_US = 30e6;
const FAULT_AHEAD_US = 380e6;
/** Size of a step back when no story provides a moment, µs. */
const BACK_US = 1_000_000;

/** The worker operations that the director uses. */
export interface Worker extends Seeker {
  play(): void;
  pause(): void;
  /** Runs the clock to the next row of a user's chain, then pauses. */
  stepHop(): Promise<void>;
  /** Lets the clock run by one entry. */
  stepEvent(): void;
  /** Reports that rows up to this running number were shown. */
  shown(n: number): void;
  /** Rows of one chain up to the present moment, or of all. */
  recall(root?: number): Promise<readonly TraceRowView[]>;
}

/**
 * Plays the worker's frames as a story. At Story pace one hop is lit at a time, and the next
 * caption waits for the reading time of the last; a frame is drawn when its hops were shown. At
 * other paces frames are drawn as they come and the newest hop is lit. Going back to a hop seeks
 * the worker to its moment; the story's later hops stay readable.
 */
export class Director {
  #worker: Worker | undefined;
  readonly captions: CaptionPlayer;
  readonly scenes: ScenePlayer;
  readonly #stories: StoryFeed;
  readonly #seeks = new SeekQueue(
    () => this.#worker,
    () => this.#resumes && this.play(),
  );
  readonly told = new ToldSteps();
  /** The number of callers of `hurry` that still wait. */
  #hurries = 0;
  #queue: Frame[] = [];
  #current: Frame | undefined;
  #waiting = 0;
  /** Timers of the hop that travels and of the caption that is being read. */
  readonly #timer: Timer;
  readonly #reading: CaptionTimer;
  readonly #stepper = new HopStepper(() => this.#worker?.stepHop());
  /** When the clock was paused; Infinity while it runs. */
  #pausedAt = Infinity;
  /** The clock runs again when the seeks have ended, as after Undo. */
  #resumes = false;
  /** The last frame whose rows were drawn. */
  #drawn: Frame | undefined;
  /** The rows before a new epoch are being fetched. */
  #recalling = false;
  /** Called once the next frame can be taken. */
  #taken: () => void = () => undefined;

  constructor(clock: Clock, readingTime: (hop: Hop) => number) {
    this.#timer = new Timer(clock);
    this.#reading = new CaptionTimer(clock, readingTime, () => this.#pump());
    this.#stories = new StoryFeed(clock);
    this.captions = new CaptionPlayer(clock, () => this.#skipStory());
    this.scenes = new ScenePlayer(clock, this.captions, this.told, () => this.#pump());
  }

  /** Sets the worker; called once by the frame. */
  connect(worker: Worker): void {
    this.#worker = worker;
  }

  /** Handles a worker frame; calls `taken` when ready for the next one. */
  receive(f: Frame, taken: () => void = () => undefined): void {
    if (f.epoch !== this.#epoch()) this.#restart(f);
    this.#queue.push(f);
    this.#stepper.received();
    this.#taken = taken;
    const isShowing = this.#timer.running || this.scenes.holds;
    const isOver = this.#isDropped() || isBacklog(this.#queue);
    if (isShowing && !this.scenes.chosen && isOver) this.#interrupt();
    this.#pump();
  }

  play(): void {
    this.#resumes = false;
    playback.playOn();
    this.#stepper.stop();
    traffic.thaw();
    this.#worker?.play();
    this.captions.resume();
    this.#pump();
  }

  pause(): void {
    this.#resumes = false;
    this.#worker?.pause();
    playback.setPlaying(false);
    this.#stepper.stop();
    this.captions.resume();
    if (!this.#timer.running) traffic.freeze();
  }

  /** Steps to the next hop: one seen before going back, a queued one, or the next to happen. */
  step(): void {
    const p = usePlayback.getState();
    const sought = this.#seeks.targetHop;
    // A press during the seek to a scene must not skip its beats.
    if (sought > 0)
      return p.story && this.scenes.has(p.story, sought) ? undefined : this.look(sought + 1);
    if (p.playing) this.#worker?.pause();
    playback.pauseForStep();
    if (this.scenes.forward()) return;
    let lit = p.lit + 1;
    while (p.story && lit <= p.shown && this.scenes.coveredBy(p.story, lit) > 0) lit++;
    if (p.story && lit <= p.shown) {
      playback.lightHop(lit);
      return this.scenes.reach(p.story, lit);
    }
    if (useView.getState().pace !== 'story') {
      this.#worker?.stepEvent();
      return;
    }
    this.#clearTimer();
    this.#stepper.start();
    this.#pump();
  }

  /** Marks a change by the user, whose story replaces the present one. */
  action(): void {
    this.read();
    this.told.nextStory();
    this.scenes.cancel();
    this.#reading.end();
    // The old story's next caption would flash up before the action's first frame arrives.
    if (this.#waiting > 0) this.#holdHop();
    this.#pump();
  }

  /** Marks a read by the user. The present story plays on, unless the read is denied or fails. */
  read(): void {
    this.#stories.separate(this.#queue);
    playback.offerRedo(undefined);
  }

  /** Skips captions while the user waits for something that they hold up. Returns the release. */
  hurry(): () => void {
    this.#hurries++;
    if (this.#isDropped() && !this.scenes.chosen) this.#interrupt();
    this.#pump();
    return () => void this.#hurries--;
  }

  /** Steps back to the previous hop's moment, or by a second if there is no hop. */
  stepBack(): void {
    const { story, lit: shown } = usePlayback.getState();
    const { scene, beat } = useScene.getState();
    const own = scene && this.#seeks.targetHop === 0 ? this.scenes.hop : undefined;
    if (own !== undefined && beat > 0) {
      this.pause();
      return own === 0 || own === shown
        ? this.captions.goTo(beat - 1)
        : this.look(own, { beat: beat - 1 });
    }
    if (own === 0) return scene?.onBack ? scene.onBack() : this.scenes.close();
    const lit = own ?? (this.#seeks.targetHop || shown);
    if (story && lit > 1) this.look(this.scenes.coveredBy(story, lit - 1) || lit - 1, { beat: -1 });
    else if (!useView.getState().presenting)
      this.seek(Math.max(readTime().now - BACK_US, readCluster().past?.from ?? 0));
  }

  /** Seeks to a hop's moment, in the past or the recorded future, and to a beat of its scene. */
  look(n: number, { beat = 0, resume = false } = {}): void {
    const hop = usePlayback.getState().story?.hops[n - 1];
    if (!hop) return;
    this.#request(hop.at, [{ at: hop.at, branch: undefined, lit: n, beat }]);
    this.#resumes = resume;
  }

  /** Runs ahead unseen, so that the coming hops are known, then goes to hop `n` at the moment `at`. */
  rehearse(n: number, at: number): void {
    const hops = usePlayback.getState().story?.hops ?? [];
    const reach = hops[0]?.kind === 'work' ? FAULT_AHEAD_US : AHEAD_US;
    const ahead = { at: (hops.at(-1)?.at ?? at) + reach, branch: undefined, lit: n, unseen: true };
    const back = { at, branch: undefined, lit: n };
    this.#request(at, ahead.at > (readCluster().past?.until ?? 0) ? [ahead, back] : [back]);
  }

  /** Selects hop `n` of the story that begins with the command `root`; the moment stays. */
  async select(root: number, n: number): Promise<void> {
    const rows = (await this.#worker?.recall()) ?? [];
    const later = rows.filter((r) => r.root >= root);
    const shown = this.#stories.select(later, n);
    // A request becomes a hop only with its result, which is later than its own moment.
    if (n > shown) this.rehearse(n, readTime().now);
  }

  /**
   * Goes to a moment. While one seek is under way only the newest request is kept, so that dragging
   * never piles up work.
   */
  seek(at: number, { branch, resume = false }: { branch?: number; resume?: boolean } = {}): void {
    this.#request(at, [{ at, branch, lit: 0 }]);
    this.#resumes = resume;
  }

  /** Drops the last change and goes on. Repeated calls queue, each starting from the last result. */
  undo(): void {
    const resumes = this.#resumes || usePlayback.getState().playing;
    const seeking = usePlayback.getState().seeking || readTime().now;
    this.#request(seeking, [...this.#seeks.waiting, { at: 'undo', branch: undefined, lit: 0 }]);
    this.#resumes = resumes;
  }

  /** Handles a change of pace. */
  paceChanged(pace: Pace): void {
    if (pace !== 'story') this.#interrupt();
    if (pace === 'story' ? this.#stories.publish() > 0 : this.#waiting > 0) this.#showAll();
    this.#pump();
  }

  /** Leaves the caption to a view: the story's scenes end, and frames are drawn as they come. */
  #skipStory(): void {
    if (!this.scenes.chosen) this.scenes.reset();
    this.#clearTimer();
    this.#pump();
  }

  #request(seeking: number, seeks: readonly Seek[]): void {
    this.#resumes = false;
    this.told.tellAll();
    if (this.#seeks.request(seeking, seeks)) this.#stepper.stop();
  }

  #epoch(): number {
    return this.#queue.at(-1)?.epoch ?? this.#current?.epoch ?? 0;
  }

  /** Handles a new epoch: fetches the rows that led to the new moment before showing its story. */
  #restart(f: Frame): void {
    this.#clearTimer();
    this.scenes.reset();
    this.#queue = [];
    this.#waiting = 0;
    traffic.clear();
    const root = this.#stories.restart(f, this.#seeks.running !== undefined);
    // From its first acknowledgement on, the worker waits for the page.
    this.#worker?.shown(-1);
    this.#recalling = true;
    const { epoch, now } = f;
    const done = (rows: readonly TraceRowView[]): void => {
      if (epoch === this.#epoch()) this.#recalled(rows, now);
    };
    // A question would wait for the worker's second download, and the first picture with it.
    void (f.untouched ? Promise.resolve([]) : this.#recall(root)).then(done, (error: unknown) => {
      reportFailure(error);
      done([]);
    });
  }

  /** Fetches the rows of the displayed chain, or of all chains if it has not begun. */
  async #recall(root: number | undefined): Promise<readonly TraceRowView[]> {
    const rows = root === undefined ? [] : await this.#worker?.recall(root);
    return rows && rows.length > 0 ? rows : ((await this.#worker?.recall()) ?? []);
  }

  /** Displays the story of the new moment, and starts the next seek. */
  #recalled(rows: readonly TraceRowView[], now: number): void {
    const seek = this.#seeks.running;
    if (seek?.unseen) {
      this.#stories.lookAhead(rows);
      this.#current = this.#queue.splice(0).at(-1);
    } else {
      this.#stories.arrive(rows, now, seek?.lit ?? 0);
      const { story, lit } = usePlayback.getState();
      if (story && seek?.lit && this.#seeks.waiting.length === 0)
        this.scenes.reach(story, lit, seek.beat);
    }
    this.#recalling = false;
    this.#pump();
    void this.#seeks.next();
  }

  /** Shows frames and hops until a hop must be held, then accepts the next frame. */
  #pump(): void {
    this.#show();
    if (this.#recalling) return;
    if (this.#waiting === 0 && !this.#timer.running) {
      this.#stepper.next();
      if (!this.#reading.running) this.scenes.idle();
    }
    const taken = this.#taken;
    this.#taken = () => undefined;
    taken();
  }

  #show(): void {
    while (!this.#timer.running && !this.#recalling) {
      if (this.#waiting > 0) {
        const moved = this.#queue.some((f) => f.trace.length > 0);
        if (this.captions.skipsStory || isBacklog(this.#queue) || (moved && !this.#mayShow()))
          this.#showAll();
        else if (this.#isDropped()) this.#pass(usePlayback.getState().shown + 1, playback.skipHop);
        else if (!this.#mayShow() || !this.#advance()) return;
        continue;
      }
      const f = this.#queue.shift();
      if (!f) return;
      this.#take(f);
    }
  }

  /** Shows or passes the next hop. Returns false if it has to wait for a scene or a reader. */
  #advance(): boolean {
    const { story, shown, playing } = usePlayback.getState();
    const hop = story?.hops[shown];
    if (!story || !hop || this.scenes.holds) return false;
    const role = playing && shown > 0 && useReading.getState().grouped ? hop.role : 'head';
    const unread = this.#reading.running && shown > 0;
    if (this.scenes.coveredBy(story, hop.n) > 0) this.#pass(hop.n);
    else if (this.told.precedesParticular(hop, story)) this.#pass(hop.n, playback.skipHop);
    else if (this.scenes.prepare(story, hop.n)) return false;
    else if (!this.scenes.opensAt(hop.n) && this.told.skipsHop(hop, story))
      this.#pass(hop.n, playback.skipHop);
    else if (role === 'head' || this.scenes.opensAt(hop.n)) return !unread && this.#showNext(story);
    else if (role === 'member' && this.scenes.coveredBy(story, hop.head) === 0)
      this.#showNext(story);
    else if (role === 'repeat' && unread) return false;
    else this.#pass(hop.n);
    return true;
  }

  /** Passes a hop that a scene has shown, that the caption does not describe, or that is skipped. */
  #pass(n: number, reach: (n: number) => void = playback.reachHop): void {
    reach(n);
    if (--this.#waiting === 0 && this.#current) this.#draw(this.#current);
  }

  /** Returns whether the user has moved on, so that the story's next captions are not wanted. */
  #isDropped(): boolean {
    const isHurried = this.#hurries > 0 && usePlayback.getState().playing;
    return isHurried || this.#stories.isSuperseded(this.#queue);
  }

  #mayShow(): boolean {
    return usePlayback.getState().playing || this.#stepper.active;
  }

  #take(f: Frame): void {
    const { pace } = useView.getState();
    const calm = pace !== 'story' && f.running && this.#stories.isFresh;
    this.#stories.read(f);
    const found = calm ? 0 : this.#stories.publish();
    if (usePlayback.getState().shown === 0) this.scenes.beginStory();
    this.#pausedAt = f.running ? Infinity : Math.min(this.#pausedAt, f.now);
    if (!f.base) traffic.receive(f.trace, pace, f.now > this.#pausedAt);
    this.#current = f;
    this.#waiting = found;
    const hops = this.#stories.newestHops(found);
    if (found === 0) this.#draw(f);
    else if (pace !== 'story' || !this.#mayShow() || ranAhead(hops, f)) this.#showAll();
    else if (!hops.some(changesPicture)) this.#mirror(f);
  }

  /**
   * Shows all received hops at once: at paces other than Story, and when a script or the terminal
   * moved the paused clock.
   */
  #showAll(): void {
    this.#waiting = 0;
    if (!this.scenes.chosen) this.scenes.reset();
    if (this.#current) this.#draw(this.#current);
    const { story, shown, playing } = usePlayback.getState();
    const all = Math.max(this.#stories.hopsRead(story), shown);
    const grouped = useReading.getState().grouped && playing;
    playback.reachHop(all, { grouped });
  }

  #showNext(story: Story): true {
    this.#waiting--;
    this.#stepper.stop();
    traffic.thaw();
    const was = usePlayback.getState();
    const n = was.shown + 1;
    const grouped = was.playing && useReading.getState().grouped;
    playback.reachHop(n, { travels: true, grouped });
    const hop = story.hops[n - 1];
    // A pull has to end before its image is used.
    if (hop) advanceClock(hop.at);
    const head = captionHop(usePlayback.getState());
    if (head) this.told.tellHop(head, story);
    this.#holdHop();
    this.scenes.reach(story, n);
    if (head && was.playing && !this.scenes.holds && head.n !== captionHop(was)?.n)
      this.#reading.begin(head);
    return true;
  }

  #holdHop(): void {
    this.#timer.set(() => {
      this.#landed();
      this.#pump();
    }, HOP_MS);
  }

  /** Draws a frame's changes once its last hop has arrived. */
  #landed(): void {
    playback.landHop();
    if (!usePlayback.getState().playing) traffic.freeze();
    if (this.#waiting === 0 && this.#current) this.#draw(this.#current);
  }

  #mirror(f: Frame): void {
    if (f === this.#drawn) return;
    this.#drawn = f;
    recent.take(f);
    mirror(f);
  }

  #draw(f: Frame): void {
    this.#mirror(f);
    const n = f.trace.findLast((r) => r.root !== 0)?.n;
    if (n !== undefined) this.captions.whenRead(() => this.#worker?.shown(n));
  }

  #interrupt(): void {
    this.scenes.cancel();
    this.#clearTimer();
  }

  #clearTimer(): void {
    this.#reading.end();
    if (!this.#timer.running) return;
    this.#timer.clear();
    this.#landed();
  }
}

/** The one director of the page. */
export const director = new Director(pageClock, captionMs);
