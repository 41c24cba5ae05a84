import { readFileSync } from 'node:fs';
import i18next from 'i18next';
import { parse } from 'yaml';
import type { Fault } from '../../engine/api/ClusterCommand.ts';
import { applyText } from '../../clients/kubectl/apply/applyText.ts';
import type { Transport } from '../../clients/kubectl/client/Transport.ts';
import type { KubeRequest, KubeResponse } from '../../engine/kubectl/KubeRequest.ts';
import type { Reply } from '../../protocol/messages.ts';
import { HostPage } from './HostPage.ts';
import { josa } from '../../protocol/josa.ts';
import { caption } from '../../app/base/story/caption.ts';
import type { Hop } from '../../app/base/story/Hop.ts';
import { useCluster } from '../../app/base/stores/clusterStore.ts';
import { Director } from '../../app/base/stores/Director.ts';
import { HandClock } from './HandClock.ts';
import { captionHop, usePlayback } from '../../app/base/stores/playback.ts';
import { captionMs } from '../../app/base/stores/useSay.ts';

export const TICK_MS = 20;
export const JSON_BODY = { 'content-type': 'application/json' };

const read = (path: string): unknown => parse(readFileSync(new URL(path, import.meta.url), 'utf8'));

/** Returns the one object of a template. */
export const template = (id: string): unknown =>
  read(`../../course/scenarios/templates/${id}.yaml`);

/** The real worker and director at Story pace, on a clock that the test advances. */
export class Viewer {
  readonly worker = new HostPage();
  readonly clock = new HandClock();
  readonly director = new Director(this.clock, captionMs);
  /** Each caption since the last action, with the time at which it appeared. */
  captions: { hop: Hop; text: string; ms: number }[] = [];
  /** Called whenever the viewer's time has advanced. */
  onTick = (): void => undefined;
  #ms = 0;
  #answered = (_: Reply): void => undefined;

  constructor() {
    const { worker } = this;
    useCluster.setState({ epoch: -1 });
    this.director.connect({
      play: () => worker.send({ type: 'play', pace: 'story' }),
      pause: () => worker.send({ type: 'pause' }),
      stepHop: () => Promise.resolve(worker.order({ ask: 'step', n: 1, of: 'hop' })),
      stepEvent: () => worker.order({ ask: 'step', n: 1, of: 'event' }),
      shown: (n) => worker.send({ type: 'shown', n }),
      seek: (at, _, undo = false) => Promise.resolve(worker.order({ ask: 'seek', at, undo })),
      lastChange: () => Promise.resolve(worker.order({ ask: 'lastChange' })),
      recall: () => Promise.resolve(worker.order({ ask: 'trace' })),
    });
    worker.send({ type: 'traffic', background: true });
    this.director.play();
  }

  async #act(): Promise<void> {
    await this.watch(0.1);
    this.director.action();
    this.captions = [];
    this.#ms = 0;
  }

  async request(
    method: string,
    path: string,
    body?: unknown,
    headers: Record<string, string> = JSON_BODY,
  ): Promise<void> {
    await this.#act();
    this.worker.send({ type: 'call', id: -1, method, path, body, headers });
  }

  /** Starts an Apply, which goes on while the viewer watches. */
  async apply(text: string): Promise<void> {
    await this.#act();
    let calls = 0;
    const request = (r: KubeRequest): Promise<KubeResponse> =>
      new Promise((resolve) => {
        this.#answered = resolve;
        this.worker.send({ type: 'call', id: -1, ...r, continues: calls++ > 0 });
      });
    void applyText(text, { request } as Transport, { namespace: 'default' });
  }

  async fault(fault: Fault): Promise<void> {
    await this.#act();
    this.worker.order({ ask: 'command', command: { do: 'fault', fault } });
  }

  /** Advances the viewer's time by `seconds`. */
  async watch(seconds: number): Promise<void> {
    for (const end = this.#ms + seconds * 1000; this.#ms < end; this.#ms += TICK_MS) {
      this.worker.slices(TICK_MS / 10);
      const frames = this.worker.frames();
      for (const m of this.worker.messages.splice(0)) if (m.type === 'reply') this.#answered(m);
      // Answers are handled before the frames that follow them.
      await new Promise(setImmediate);
      for (const f of frames) this.director.receive(f);
      await new Promise(setImmediate);
      this.onTick();
      this.clock.pass(TICK_MS);
      const hop = captionHop(usePlayback.getState());
      if (!hop || hop.n === this.captions.at(-1)?.hop.n) continue;
      const words = { t: i18next.getFixedT(null, 'story'), exists: i18next.exists };
      this.captions.push({ hop, text: caption(hop, words, true), ms: this.#ms });
    }
  }

  /** Returns after how many seconds the first caption with a text appeared. */
  secondsTo(text: string): number {
    return (this.captions.find((c) => c.text.includes(text))?.ms ?? Infinity) / 1000;
  }
}

/** Starts i18next with the captions of both languages. */
export async function loadStoryTexts(): Promise<void> {
  const texts = (lang: string) => ({
    story: read(`../../app/base/story/story.${lang}.json`) as object,
  });
  await i18next.use({ type: 'postProcessor', name: 'josa', process: josa }).init({
    lng: 'en',
    resources: { en: texts('en'), ko: texts('ko') },
    defaultNS: 'story',
    keySeparator: false,
    postProcess: ['josa'],
    interpolation: { escapeValue: false },
  });
}
