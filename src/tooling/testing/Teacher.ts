import { readFileSync } from 'node:fs';
import i18next from 'i18next';
import { mirror, useCluster } from '../../app/base/stores/clusterStore.ts';
import { setProblems, useProblems } from '../../app/base/stores/problemStore.ts';
import { showClaim } from '../../app/base/stores/sceneStore.ts';
import type { ViewChoice } from '../../app/page/recorder/proposal/choosePicture.ts';
import { proposeSlide } from '../../app/page/recorder/proposeSlide.ts';
import type { MomentSlide } from '../../app/page/recorder/Recording.ts';
import { calloutName } from '../../app/views/application/still/hiddenCallouts.ts';
import { drawJourney } from '../../app/views/application/request/requestStore.ts';
import { stopBeats } from '../../app/views/application/request/stopBeats.ts';
import type { ClusterCommand } from '../../engine/api/ClusterCommand.ts';
import type { NotedScript } from '../../protocol/Script.ts';
import { LessonWorld } from './LessonWorld.ts';
import { loadStoryTexts } from './Viewer.ts';

type Picture = Record<string, unknown>;

export const MAP = { kind: 'tour' };
export const DIAGRAM = { kind: 'tour', view: 'application' };

const LANGUAGES = ['en', 'ko'];
const TEXT_FILES = [
  'page/recorder/recording',
  'page/lastAction/proposal',
  'page/frame/undone/undone',
  'views/application/application',
  'views/application/request/request',
  'views/application/rollout/rollout',
];

/** Loads the texts of proposed slides in both languages. */
export async function loadProposalTexts(): Promise<void> {
  await loadStoryTexts();
  for (const language of LANGUAGES)
    for (const path of TEXT_FILES) {
      const texts = readFileSync(
        new URL(`../../app/${path}.${language}.json`, import.meta.url),
        'utf8',
      );
      i18next.addResourceBundle(language, path.split('/').at(-1)!, JSON.parse(texts));
    }
}

/** Returns the manifest of a Pod with one container. */
export const pod = (name: string, container: string): string => `---
apiVersion: v1
kind: Pod
metadata: { name: ${name}, labels: { app: web } }
spec: { containers: [{ name: main, ${container} }] }
`;

/** Returns the manifest of a workload that runs nginx. */
export const workload = (kind: string, name: string, spec: string, container = ''): string => `---
apiVersion: apps/v1
kind: ${kind}
metadata: { name: ${name} }
spec:
  ${spec}
  selector: { matchLabels: { app: ${name} } }
  template:
    metadata: { labels: { app: ${name} } }
    spec: { containers: [{ name: main, image: nginx, ${container} }] }
`;

/** Runs commands in a cluster, and reads the slides that the recorder proposes. */
export class Teacher {
  readonly world = new LessonWorld();
  readonly #scripts: NotedScript[] = [];
  readonly #slides: Pick<MomentSlide, 'picture' | 'at' | 'evidence'>[] = [];

  static start(): Teacher {
    const teacher = new Teacher();
    teacher.world.boot({ cluster: 'default', seed: 1 });
    useCluster.setState({ epoch: -1 });
    return teacher;
  }

  /** As in the page, the requests of a line are one action. */
  async type(text: string, seconds = 20): Promise<void> {
    const { world } = this;
    const from = world.now;
    await world.type(text);
    this.#scripts.push({
      is: 'line',
      text,
      namespace: 'default',
      files: {},
      from,
      until: world.now,
    });
    await world.advance(seconds);
  }

  apply(manifest: string, seconds?: number): Promise<void> {
    this.world.files.write('class.yaml', manifest);
    return this.type('kubectl apply -f class.yaml', seconds);
  }

  async click(command: ClusterCommand, seconds: number): Promise<number> {
    const root = await this.world.order({ ask: 'command', command });
    await this.world.advance(seconds);
    return root;
  }

  /** Sends a request from the browser, and returns the picture of its last stop. */
  async visit(host: string) {
    const { order } = this.world;
    const ip = await order({ ask: 'outsideIP', host });
    const command = ['curl', '--resolve', `${host}:80:${ip}`, `http://${host}/`];
    const root = await this.click({ do: 'traffic', from: { at: 'outside' }, command }, 20);
    const journey = (await order({ ask: 'journey', root }))!;
    const beats = stopBeats(journey, false, () => false);
    drawJourney(journey, beats.length - 1);
    showClaim({ owner: 'request', scene: { kind: 'path', beats }, beat: beats.length - 1 });
    return { ...DIAGRAM, stop: beats.length };
  }

  /** Returns the slide that would be added now. Without `choice`, it keeps the picture that is shown. */
  async propose(picture: Picture, choice?: ViewChoice) {
    const { order, now: at } = this.world;
    mirror(await this.world.frameAt(at));
    setProblems(await order({ ask: 'problems' }));
    const sources = { order, scripts: this.#scripts, choice };
    return proposeSlide({ picture, at }, Promise.resolve(this.#slides), sources);
  }

  /** Adds a slide, and returns it. */
  async add(shown: Picture, choice?: ViewChoice) {
    const slide = await this.propose(shown, choice);
    const evidence = {
      fields: {},
      callouts: [],
      problems: useProblems.getState().map(calloutName),
    };
    this.#slides.push({ picture: slide.picture, at: this.world.now, evidence });
    await this.world.advance(1);
    return slide;
  }

  /** Adds a slide, and returns its texts in both languages, without measured percentages. */
  async slide(picture: Picture = DIAGRAM): Promise<string> {
    await i18next.changeLanguage('ko');
    const korean = await this.propose(picture);
    await i18next.changeLanguage('en');
    return [await this.add(picture), korean]
      .map(({ title, text }) => `${title} | ${text}`.trim())
      .join('\n')
      .replaceAll('`', '')
      .replace(/\d+%/g, 'N%');
  }
}
