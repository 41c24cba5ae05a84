import i18next from 'i18next';
import { vi } from 'vitest';
import ruleMarks from '../../app/base/draw/rules/ruleMarks.en.json';
import { pageClock } from '../../app/base/kit/pageClock.ts';
import { translate } from '../../app/base/kit/translate.ts';
import { session } from '../../app/base/session/session.ts';
import { sessionTransport } from '../../app/base/session/transport.ts';
import { director } from '../../app/base/stores/Director.ts';
import { useEditor } from '../../app/base/stores/editorStore.ts';
import { captionHop, usePlayback } from '../../app/base/stores/playback.ts';
import type { Beat } from '../../app/base/stores/Scene.ts';
import { currentBeat, useScene } from '../../app/base/stores/sceneStore.ts';
import { ToldSteps } from '../../app/base/stores/ToldSteps.ts';
import { hopSentence } from '../../app/base/stores/useSay.ts';
import { connectDirector } from '../../app/page/frame/connectDirector.ts';
import { applyActive } from '../../app/panels/editor/apply/applying.ts';
import scheduleKo from '../../app/views/scenes/schedule/schedule.ko.json';
import schedule from '../../app/views/scenes/schedule/schedule.en.json';
import { literals, plainText } from '../../protocol/markup.ts';
import { scenarioConfig } from '../../course/scenarios/scenarios.ts';
import { runLine } from '../../clients/terminal/runLine.ts';
import { Shell } from '../../clients/terminal/Shell.ts';
import { connectSession } from './connectSession.ts';
import { HandClock } from './HandClock.ts';
import { HostPage } from './HostPage.ts';
import { loadStoryTexts, TICK_MS } from './Viewer.ts';

/** Code that is loaded late takes at most this much of the viewer's time, however slow the machine is. */
const IMPORT_MS = 200;

/**
 * Uses the page's own editor, session, director and scenes at Story pace, without a browser. A test
 * file has one page.
 */
export class Lecturer {
  /** What the caption has said in the present story, and the beats among that. */
  captions: string[] = [];
  beats: Beat[] = [];
  readonly #clock = new HandClock();
  readonly #worker = new HostPage();
  readonly #receive = connectSession({ relay: (m) => this.#worker.send(m) }).receive;
  readonly #shell = new Shell(sessionTransport({ run: true, sender: 'terminal' }));
  /** The beat that has the caption, or else the row of its hop. */
  #shown: Beat | string | undefined;

  /** Opens a new cluster. */
  async start(): Promise<void> {
    await loadStoryTexts();
    for (const [name, texts] of Object.entries({ schedule, ruleMarks }))
      i18next.addResourceBundle('en', name, texts);
    i18next.addResourceBundle('ko', 'schedule', scheduleKo);
    pageClock.inject(this.#clock);
    // Only a browser paints, so `watch` sets the rate of frames.
    vi.spyOn(session.renders, 'draw').mockImplementation((draw) => draw(() => undefined));
    connectDirector();
    this.#worker.messages.length = 0;
    session.send({ type: 'traffic', background: true });
    void session.order({ ask: 'start', config: scenarioConfig('default', 5), pace: 'story' });
    director.play();
    await this.watch(1);
    [this.captions, this.beats, this.#shown] = [[], [], undefined];
  }

  /** Opens a new cluster in a page that has told nothing yet. */
  async startFirstVisit(): Promise<void> {
    await this.start();
    this.forgetTold();
  }

  /** Lets the page forget which steps it has told, as a reload does. */
  forgetTold(): void {
    const fresh = new ToldSteps();
    // The director and its scenes share the instance, so its methods are replaced.
    const methods = Object.getOwnPropertyNames(ToldSteps.prototype) as (keyof ToldSteps)[];
    for (const name of methods) Object.assign(director.told, { [name]: fresh[name].bind(fresh) });
  }

  /** Pastes a file and presses Apply. */
  apply(...objects: readonly object[]): void {
    const text = objects.map((object) => JSON.stringify(object)).join('\n---\n');
    useEditor.setState({ files: [{ id: 1, name: 'app.yaml', text }], active: 1 });
    void applyActive();
  }

  /** Runs a line in the terminal. Returns the seconds until the prompt is back. */
  async run(line: string): Promise<number> {
    const from = this.#clock.now();
    let isDone = false;
    session.separate('terminal');
    void runLine(line, this.#shell).then(() => (isDone = true));
    await this.watch(120, () => isDone);
    return (this.#clock.now() - from) / 1000;
  }

  /** Lets `seconds` of the viewer's time pass, or less if it `isDone`. */
  async watch(seconds: number, isDone = (): boolean => false): Promise<void> {
    for (let ms = 0; ms < seconds * 1000 && !isDone(); ms += TICK_MS) {
      this.#worker.slices(TICK_MS / 10);
      this.#worker.frames();
      for (const message of this.#worker.messages.splice(0)) {
        this.#receive(message);
        // In a browser, each message is a task of its own.
        await new Promise(setImmediate);
      }
      if (ms % IMPORT_MS === 0) await vi.dynamicImportSettled();
      this.#readCaption();
      this.#clock.pass(TICK_MS);
    }
  }

  #readCaption(): void {
    const playback = usePlayback.getState();
    const beat = currentBeat(useScene.getState());
    const hop = captionHop(playback);
    const shown = beat ?? (hop && `${hop.row} ${hop.code}`);
    if (shown === this.#shown || !shown) return;
    // After a scene, the caption returns to the first hop if all others were skipped.
    const returns = typeof this.#shown === 'object' && playback.skipped.size > 0;
    this.#shown = shown;
    if (!beat && hop?.n === 1 && !returns) [this.captions, this.beats] = [[], []];
    if (beat) this.beats.push(beat);
    const text = beat
      ? translate(beat.caption, literals(beat.params))
      : hopSentence(hop!, playback.grouped);
    this.captions.push(plainText(text));
  }
}
