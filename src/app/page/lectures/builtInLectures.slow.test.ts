import { beforeAll, describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { lectureOutline, secondsOf, slideNumber } from '../../../course/lessons/lecture/outline.ts';
import { stringsIn } from '../../../course/lessons/readLesson.ts';
import { chapterConfig, chapterRelease } from '../../../course/lessons/lecture/chapterConfig.ts';
import { connectSession } from '../../../tooling/testing/connectSession.ts';
import { LessonWorld } from '../../../tooling/testing/LessonWorld.ts';
import type { Choices } from '../../../course/lessons/experiment/Experiment.ts';
import { runExperiment } from '../../../course/lessons/experiment/runExperiment.ts';
import type { Rollout } from '../../../protocol/rollout.ts';
import { experimentNamed, SUPPLIES } from '../../../tooling/testing/experiments/experimentLab.ts';
import { HostWorker } from '../../../tooling/testing/experiments/HostWorker.ts';
import { readRunPicture } from '../pictures/readRunPicture.ts';
import type { SceneFacts } from '../../base/picture/SceneFacts.ts';
import { findPlace } from './findPlace.ts';
import { binaryOf } from '../../base/story/actors.ts';
import EXAMPLE from '../authoring/exampleLecture.yaml?raw';
import MANUAL from '../../../docs/writing-lectures.md?raw';
import type { LectureEntry } from './lectureList.ts';
import { readEntry, useLectures } from './lectureList.ts';
import { survivedBy } from '../../views/controlplane/members/losses.ts';
import { Rehearsal } from './Rehearsal.ts';
import type { Slide } from './Slide.ts';
import type { LossRun } from '../../../protocol/failover.ts';
import type { PodInside } from '../../../protocol/podInside.ts';
import type { DiagramAction } from '../../views/application/still/ApplicationFacts.ts';

type Run = LessonWorld['present'];
type Slides = Record<string, readonly Slide[]>;

const world = new LessonWorld();
connectSession(world);

/** Runs a lecture and returns the slides of each step by its id. `runs` gets the run of each chapter. */
async function rehearse(
  { lecture }: LectureEntry,
  chapters = lecture.chapters,
  runs: Run[] = [],
): Promise<Slides> {
  const all: Slides = {};
  for (const chapter of chapters) {
    const config = chapterConfig(chapter);
    await world.order({ ask: 'start', config, paused: true });
    const steps = await new Rehearsal(lecture, world, new AbortController().signal).run(chapter);
    for (const [i, { id }] of chapter.steps.entries()) all[id] = steps[i]!;
    runs.push(world.present);
  }
  return all;
}

function entryOf(source: string): LectureEntry {
  const read = readEntry(source);
  if ('problems' in read) throw new Error(JSON.stringify(read.problems));
  return read.value;
}

const evidenceOf = ([slide]: readonly Slide[]): string =>
  slide!.evidence!.flatMap(({ rows }) => rows.map(({ text }) => text)).join('\n');

/** Returns what Over time says on a slide of the open chapter. */
async function explanationAt({ at }: Slide, key: string) {
  await world.order({ ask: 'seek', at });
  let answer;
  do answer = await world.order({ ask: 'overTime', key });
  while (answer.progress < 1);
  await world.order({ ask: 'endOverTime', key });
  return answer.explanation!;
}

/** Runs the experiment of a step, with the step's values unless others are given. */
function runOf({ lecture }: LectureEntry, id: string, choices: Choices = {}) {
  const { step } = lectureOutline(lecture).find((each) => each.step.id === id)!;
  if (step.kind !== 'experiment') throw new Error(`${id} is not an experiment`);
  const supplies = { ...SUPPLIES, worker: new HostWorker(), readPicture: readRunPicture };
  return runExperiment(experimentNamed(step.experiment), { ...step.values, ...choices }, supplies);
}

function itIsComplete(entry: LectureEntry, slides: () => Slides): void {
  const outline = lectureOutline(entry.lecture);

  it('has a script and both languages everywhere', () => {
    expect(outline.filter((e) => !(e.step.notes ?? e.step.prose))).toEqual([]);
    const paths = [...stringsIn(entry.lecture, [])].map(([, path]) => path.join('.'));
    const inLanguage = (id: string): string[] =>
      paths.filter((p) => p.endsWith(id)).map((p) => p.slice(0, -id.length));
    expect(inLanguage('.ko')).toEqual(inLanguage('.en'));
  });

  it('runs every step', () => {
    const failed = Object.entries(slides()).filter(([, own]) => own[0]!.error !== undefined);
    expect(failed.map(([id, own]) => `${id}: ${own[0]!.error}`)).toEqual([]);
    expect(Object.values(slides()).flatMap(([first]) => first!.difference ?? [])).toEqual([]);
    expect(entry.lecture.chapters.filter(chapterRelease)).toEqual([]);
  });

  it('numbers its slides without gaps or letters', () => {
    const numbers = outline.flatMap((e) => slides()[e.step.id]!.map((_, i) => slideNumber(e, i)));
    expect(numbers).toEqual(Array.from({ length: outline.at(-1)!.last }, (_, i) => String(i + 1)));
  });

  it('has no variable in a text that the contents show', () => {
    expect(outline.filter((e) => JSON.stringify(e.step.text).includes('${{'))).toEqual([]);
  });
}

describe('the lecture core-concepts', () => {
  const entry = useLectures.getState()[0]!;
  const outline = lectureOutline(entry.lecture);
  const runs: Run[] = [];
  let slides: Slides;
  beforeAll(async () => void (slides = await rehearse(entry, undefined, runs)), 120_000);
  const beatsOf = (id: string): string[] =>
    slides[id]!.map(({ scene }) => scene!.beats[scene!.beat]!.caption);

  it('takes at most 45 minutes and has every kind of step', () => {
    expect(secondsOf(entry.lecture.chapters)).toBeLessThanOrEqual(45 * 60);
    expect(new Set(outline.map((e) => e.step.kind)).size).toBe(9);
  });

  itIsComplete(entry, () => slides);

  it('gets the answers from the engine that its texts explain', () => {
    const questions = outline.filter((e) => e.step.kind === 'question').map((e) => e.step.id);
    expect(Object.fromEntries(questions.map((id) => [id, slides[id]![1]!.answer]))).toEqual({
      'three-schedulers': '1',
      'four-members': '1',
      'whom-it-tells': 'kube-apiserver',
      'delete-one': 'new',
      'tries-again': 'userspace',
      'same-name': '2',
      'no-command': 'restarts',
    });
  });

  it('shows the scenes that its texts describe', () => {
    expect(beatsOf('lease').at(-1)).toMatch(/^lease:taken/);
    expect(beatsOf('election').at(-1)).toMatch(/^election:elected/);
    expect(beatsOf('even').at(-1)).toBe('even:stop');
    expect(beatsOf('schedule')).toEqual(
      ['filter', 'score', 'choose', 'bind'].map((name) => `schedule:say.${name}`),
    );
    expect(slides['schedule']![0]!.scene!.beats[0]!.params).toMatchObject({
      out: 4,
      kind: 'resources',
    });
    for (const { step } of outline) {
      if (step.kind !== 'scene') continue;
      const names = slides[step.id]!.map(({ scene }) =>
        scene!.beats[scene!.beat]!.name.replace(/.*[:.]/, ''),
      );
      expect([step.id, ...names]).toEqual([step.id, ...step.beats!]);
    }
    expect(beatsOf('pending')).toEqual(['schedule:say.pending']);
    for (const mode of ['userspace', 'iptables', 'ipvs', 'nftables'])
      expect(beatsOf(mode)).toContain(`path:find.${mode}`);
    expect(beatsOf('retry')).toEqual(['path:miss.refused', 'path:bounce', 'path:arrive.retry']);
    expect(beatsOf('no-retry')).toEqual(['path:miss.refused', 'path:fail.refused']);
  });

  it('shows a choice by size, by load and by label', () => {
    const saidAt = (id: string, slide: number) => {
      const { beats, beat } = slides[id]![slide]!.scene!;
      return beats[beat]!.params;
    };
    expect([saidAt('schedule', 2), saidAt('by-load', 0), saidAt('by-label', 0)]).toMatchObject([
      { pod: 'nginx', node: 'worker-3', other: 'worker-2', why: 'mostRoom' },
      { pod: 'api', node: 'worker-2', other: 'worker-3', why: 'mostRoom' },
      { pod: 'picky', node: 'worker-1', kind: 'selector' },
    ]);
  });

  it('shows the hops and outputs that its texts describe', () => {
    expect((slides['odd']![0] as Slide & { losses: LossRun[] }).losses.map(survivedBy)).toEqual([
      0, 0, 1, 1, 2, 2,
    ]);
    const ends = (id: string): string[] =>
      slides[id]![0]!.hop!.pairs.map(({ from, to }) => `${binaryOf(from)} ${binaryOf(to)}`);
    expect(ends('logs')).toEqual(['kubectl kube-apiserver', 'kube-apiserver kubelet']);
    expect(ends('start-pod')).toEqual(['kube-apiserver kubelet']);
    expect((slides['ingress']![0] as DiagramAction).service!.namespaces[0]).toMatchObject({
      entrances: [{ routes: [{ host: 'shop.example.com' }] }],
      services: [{ address: expect.stringMatching(/^10\./), endpoints: { length: 3 } }],
    });
    const picked = (scheduler: string): number[] =>
      slides['algorithms']![0]!.requests!.filter((r) => r.setting.scheduler === scheduler).map(
        (r) => r.answeredBy,
      );
    expect(['rr', 'mh', 'sh'].map((s) => [picked(s).length, new Set(picked(s)).size])).toEqual([
      [12, 3],
      [12, 3],
      [12, 1],
    ]);
    expect(slides['docker']![0]!.output!.split('\n')[8]).toMatch(/"docker" not found/);
    expect(slides['delete-one']![1]).toMatchObject({
      gonePods: { length: 1 },
      markedPods: { length: 1 },
    });
  });

  it('reaches the Service only from inside the cluster', async () => {
    const chapter = entry.lecture.chapters[5]!;
    await rehearse(entry, [{ ...chapter, steps: chapter.steps.slice(0, 2) }]);
    const access = (await world.order({ ask: 'serviceAccess', key: 'Service/default/web' }))!;
    const { client, you, visitor } = access.callers;
    expect([access.podCount, client?.result?.hasArrived]).toEqual([3, true]);
    expect([you, visitor]).toEqual([undefined, undefined]);
  }, 60_000);

  it('delays the restart after repeated probe failures', async () => {
    world.resume(runs[4]!);
    const { notes } = await explanationAt(slides['break-again']![0]!, 'Pod/default/app');
    expect(notes.map(({ says }) => says.en).join(' ')).toMatch(/liveness.*restart waits/);
  }, 60_000);

  it('keeps Ubuntu running only with a command that never exits', async () => {
    const { time } = await runOf(entry, 'back-off');
    expect(time!.explanation!.notes.map(({ says }) => says.en).join(' ')).toMatch(/code 0.*waits/);
    expect(await runOf(entry, 'back-off', { policy: 'Never' })).toMatchObject({
      measure: { value: 0 },
      meetsGoal: false,
    });
    expect((await runOf(entry, 'back-off', { command: 'sleep' })).meetsGoal).toBe(true);
  }, 60_000);
});

describe('the lecture running-apps', () => {
  const entry = useLectures.getState()[1]!;
  const runs: Run[] = [];
  let slides: Slides;
  beforeAll(async () => void (slides = await rehearse(entry, undefined, runs)), 120_000);

  const openChapter = (index: number, from: LectureEntry) =>
    rehearse(from, [from.lecture.chapters[index]!]);
  const goTo = (id: string) => world.order({ ask: 'seek', at: slides[id]!.at(-1)!.at });
  const beatOf = (id: string) => {
    const { beats, beat } = slides[id]![0]!.scene!;
    return beats[beat]!;
  };
  async function objectsAt(id: string, kind: string) {
    await goTo(id);
    const { objects } = await world.order({ ask: 'inventory', kinds: [kind] });
    return objects.filter(({ metadata }) => (metadata?.namespace ?? 'default') === 'default');
  }
  async function podsAt(id: string) {
    const keys = (await objectsAt(id, 'Pod')).map((pod) => `Pod/default/${pod.metadata!.name}`);
    return Promise.all(keys.map(async (key) => (await world.order({ ask: 'podInside', key }))!));
  }
  const placesAt = async (id: string) =>
    (await podsAt(id))
      .map(
        ({ name, node, status }) =>
          `${name.replace(/-\w+-\w{5}$/, '')} ${node || 'nowhere'} ${status}`,
      )
      .sort();
  async function rolloutAt(id: string) {
    await goTo(id);
    const rollout = (await world.order({ ask: 'rollout', key: 'Deployment/default/web' }))!;
    const { sets, service, columns } = rollout;
    const pods = sets.flatMap((set) => set.pods.map((pod) => ({ ...pod, version: set.version })));
    const serving = pods.filter(({ name }) => service!.endpoints.includes(name));
    return {
      ...rollout,
      serving: serving
        .map((pod) => pod.version)
        .sort()
        .join(' '),
      others: pods
        .filter((pod) => !serving.includes(pod))
        .map((pod) => `${pod.version} ${pod.class}`)
        .sort(),
      leastReady: Math.min(...columns.map(({ old, updated }) => old + updated)),
    };
  }

  itIsComplete(entry, () => slides);

  it('opens each released step by its number', () => {
    const released = `start app surge replace updated typo stuck rollback recreate downtime taint
      reserved toleration spread zone-lost recovered claim bound disk files survivor pinned name
      service network recap`.split(/\s+/);
    expect(released.map((_, index) => findPlace(entry, String(index + 1)))).toEqual(
      released.map((id) => findPlace(entry, id)),
    );
  });

  it('takes 20 minutes, and gets the answers that its texts explain', () => {
    expect(secondsOf(entry.lecture.chapters)).toBe(20 * 60);
    expect(['typo', 'zone-lost'].map((id) => slides[id]![1]!.answer)).toEqual(['3', '1']);
  });

  it('keeps three Pods ready through an update and a rollback, but none with Recreate', async () => {
    world.resume(runs[0]!);
    const claims = {
      app: { serving: '1.27 1.27 1.27', others: [], surge: 1, unavailable: 0 },
      surge: { serving: '1.27 1.27 1.27', others: ['1.28 waiting'] },
      replace: { serving: '1.27 1.27 1.28', others: ['1.27 leaving', '1.28 progress'] },
      updated: { serving: '1.28 1.28 1.28', others: [], leastReady: 3 },
      stuck: { serving: '1.28 1.28 1.28', others: ['1.299 failed'] },
      rollback: { service: (await rolloutAt('stuck')).service, others: [], isRollback: true },
      recreate: { serving: '', others: ['1.28 leaving', '1.28 leaving', '1.28 leaving'] },
    };
    for (const [id, claim] of Object.entries(claims))
      expect(await rolloutAt(id), id).toMatchObject(claim);
    expect(beatOf('stuck').caption).toBe('rollout:stuck');
    await goTo('typo');
    expect(await world.order({ ask: 'imageOrigin', key: 'Deployment/default/web' })).toMatchObject({
      tag: '1.299',
      registry: { state: 'missing' },
    });
    const { facts, values } = (await runOf(entry, 'downtime')).picture!;
    expect(values).toMatchObject({ state: 'done', fewestReady: 0 });
    const { columns } = (facts as SceneFacts<{ rollout: Rollout }>).found!.rollout;
    expect(
      columns.filter(({ old, starting, updated }) => old > 0 && starting + updated > 0),
    ).toEqual([]);
  }, 60_000);

  it('places Pods by taint and zone, and replaces the Pods of a lost zone', async () => {
    world.resume(runs[1]!);
    expect(beatOf('taint').params).toMatchObject({ out: 4, kind: 'taint' });
    const web = [1, 1, 2, 2].map((n) => `web worker-${n} Running`);
    expect(await placesAt('reserved')).toEqual(web);
    expect(await placesAt('toleration')).toEqual(['trainer worker-3 Running', ...web]);
    const workers = (await objectsAt('spread', 'Node'))
      .map((node) => node.metadata!)
      .filter(({ name }) => name!.startsWith('worker'));
    expect(
      workers.map(({ name, labels }) => `${name} ${labels!['topology.kubernetes.io/zone']}`).sort(),
    ).toEqual(['worker-1 zone-a', 'worker-2 zone-a', 'worker-3 zone-b']);
    const spread = [
      'node-spread worker-1 Running',
      'node-spread worker-2 Running',
      expect.stringMatching(/^zone-spread worker-[12] Running/),
      'zone-spread worker-3 Running',
    ];
    expect(await placesAt('spread')).toEqual(spread);
    expect(await placesAt('zone-lost')).toEqual(spread);
    expect(await objectsAt('zone-lost', 'Deployment')).toMatchObject([
      { metadata: { name: 'node-spread' }, status: { unavailableReplicas: 2 } },
      { metadata: { name: 'zone-spread' }, status: { readyReplicas: 1 } },
    ]);
    expect((await placesAt('recovered')).slice(0, 4)).toEqual([
      'node-spread worker-1 Terminating',
      'node-spread worker-2 Terminating',
      'node-spread worker-3 Running',
      'node-spread worker-3 Running',
    ]);
    const { outcome } = await explanationAt(
      slides['recovered']![0]!,
      'Deployment/default/node-spread',
    );
    expect(outcome.says.en).toMatch(/^5\smin\s[45]\d\ss until a new Pod/);
  }, 60_000);

  it('would leave one Pod of each app Pending without nodeTaintsPolicy, as its notes say', async () => {
    await openChapter(1, entryOf(entry.source.replace(/^ +nodeTaintsPolicy: Honor\n/gm, '')));
    expect((await placesAt('recovered')).filter((place) => place.endsWith('Pending'))).toEqual([
      'node-spread nowhere Pending',
      'zone-spread nowhere Pending',
    ]);
  }, 60_000);

  it('binds a claim to one node, where its file outlives the Pod', async () => {
    world.resume(runs[2]!);
    expect(await objectsAt('claim', 'PersistentVolumeClaim')).toMatchObject([
      { status: { phase: 'Pending' } },
    ]);
    expect(await objectsAt('bound', 'PersistentVolumeClaim')).toMatchObject([
      { status: { phase: 'Bound' } },
    ]);
    const podWith = (cache: string[], data: string[]) => [
      {
        node: 'worker-2',
        volumes: [
          { name: 'cache', files: { first: cache.map((path) => ({ path })) } },
          { name: 'data', node: 'worker-2', files: { first: data.map((path) => ({ path })) } },
        ],
      },
    ];
    expect(await podsAt('disk')).toMatchObject(podWith([], []));
    const [before, after] = [await podsAt('files'), await podsAt('survivor')];
    expect(before).toMatchObject(podWith(['draft.txt'], ['saved.txt']));
    expect(after).toMatchObject(podWith([], ['saved.txt']));
    expect(after[0]!.ip).not.toBe(before[0]!.ip);
    expect(evidenceOf(slides['claim']!)).toContain('storage: 1Gi');
    expect(evidenceOf(slides['bound']!)).toMatch(/data +Bound +pvc-\S+ +1Gi/);
    expect(slides['files']![0]).not.toHaveProperty('successor');
    expect(
      (slides['survivor']![0] as Slide & { successor: PodInside }).successor.volumes.map(
        ({ files }) => files.first,
      ),
    ).toMatchObject([[{ path: 'draft.txt', fate: 'gone' }], [{ path: 'saved.txt', fate: 'kept' }]]);
    expect(await placesAt('pinned')).toEqual(['notes nowhere Pending']);
    expect(beatOf('pinned').params).toMatchObject({ kind: 'volume' });
    await world.run('kubectl uncordon worker-2');
    await world.advance(30);
    expect(JSON.stringify(await world.run('kubectl get pods'))).toContain('Running');
  }, 60_000);

  it.each([
    ['the Pod stays', 'kubectl get pods'],
    ['another replica joins it', 'kubectl scale deployment notes --replicas=3'],
    ['nothing replaces it', 'kubectl delete deployment notes --wait=false'],
  ])('marks no files if %s', async (_, command) => {
    const source = entry.source.replace('kubectl delete pod -l app=notes --wait=false', command);
    const slide = (await openChapter(2, entryOf(source)))['survivor']![0]!;
    expect(slide.error).toBeUndefined();
    expect(slide).not.toHaveProperty('successor');
  });

  it('follows one request from a name to a Pod on another node', () => {
    const { setting, first, answeredBy, status } = slides['name']![0]!.requests![0]!;
    const backend = setting.backends[answeredBy]!;
    expect([setting.mode, setting.service.by, status]).toEqual(['iptables', 'ClusterIP', 200]);
    expect(Object.values(beatOf('name').params)).toContain(first.sent.to.split(':')[0]);
    expect(first.translated).toEqual({ from: first.sent.from, to: backend.address });
    expect(Object.values(beatOf('service').params)).toContain(backend.node.name);
    expect(backend.node.name).not.toBe(setting.node.name);
    expect(Object.values(beatOf('network').params)).toContain(setting.client.ip);
  });
});

const CHAPTERS = import.meta.glob<string>(
  '../../../course/scenarios/lectures/{chapter,more,real}-*.yaml',
  {
    query: '?raw',
    import: 'default',
    eager: true,
  },
);

/** The answers that the explanations of each chapter's questions assume. */
const ANSWERS = import.meta.glob<string>('../../../course/scenarios/answers/lectures/*.yaml', {
  query: '?raw',
  import: 'default',
  eager: true,
});

const ABOUT_HALF = expect.toSatisfy((percent: number) => percent >= 40 && percent <= 60);
const UNTIL_NOT_READY = { is: 'failed', percent: ABOUT_HALF, cause: { kind: 'notReady' } };

/** What users get on a step's last slide, according to its texts. */
const HEADLINES: Record<string, Record<string, object>> = {
  'chapter-control-plane': {
    'power-off': { is: 'good' },
    'no-repairs': { is: 'failing', percent: ABOUT_HALF },
    back: UNTIL_NOT_READY,
  },
  'chapter-nodes': { 'not-ready': { is: 'good' }, 'dead-node': UNTIL_NOT_READY },
  'chapter-proxy': { userspace: { is: 'good' } },
  'chapter-updates': { 'lost-requests': { is: 'failing' } },
};

describe.each(Object.values(CHAPTERS).map(entryOf))('the lecture $lecture.id', (entry) => {
  const runs: Run[] = [];
  let slides: Slides;
  beforeAll(async () => void (slides = await rehearse(entry, undefined, runs)), 120_000);

  itIsComplete(entry, () => slides);

  it('gets the answers from the engine that its texts explain', () => {
    const answers = Object.entries(slides).map(([id, own]) => [id, own[1]?.answer]);
    const expected =
      ANSWERS[`../../../course/scenarios/answers/lectures/${entry.lecture.id}.yaml`] ?? '{}';
    expect(Object.fromEntries(answers)).toEqual(parse(expected));
  });

  for (const [id, headline] of Object.entries(HEADLINES[entry.lecture.id] ?? {}))
    it(`shows what users get in the step ${id}`, async () => {
      const { chapters } = entry.lecture;
      world.resume(runs[chapters.findIndex(({ steps }) => steps.some((step) => step.id === id))]!);
      await world.order({ ask: 'seek', at: slides[id]!.at(-1)!.at });
      expect(await world.order({ ask: 'users', isFitted: true })).toMatchObject({ headline });
    }, 60_000);

  it('quotes manifests in block YAML, as learners write them', () => {
    const quoted = Object.values(slides)
      .flatMap(([first]) => first!.evidence ?? [])
      .flatMap(({ is, rows }) => (is === 'yaml' ? rows.map(({ text }) => ` ${text}`) : []))
      .join('\n');
    expect(quoted).not.toMatch(/\{ ?\w+:/);
  });
});

describe('a lecture of a teacher', () => {
  it('runs as the editor offers it', async () => {
    const slides = await rehearse(entryOf(EXAMPLE));
    expect(slides['create']!.map((s) => s.hop?.verb)).toEqual([
      undefined,
      'POST',
      'POST',
      undefined,
    ]);
    expect(slides['delete']![1]!.answer).toBe('3');
  });

  it('gets no hops of the map in a step that only names another picture', async () => {
    const source = MANUAL.match(/(?<=^```yaml\n).*?(?=^```)/ms)![0];
    const picture = 'inside: Pod/default/web';
    const slides = await rehearse(entryOf(source.replace(/hops: .*/, picture)));
    expect(slides['create']!.map(({ error }) => error)).toEqual([undefined]);
  });

  it('runs as the manual prints it', async () => {
    const examples = MANUAL.match(/(?<=^```yaml\n).*?(?=^```)/gms)!;
    expect(examples).toHaveLength(1);
    const slides = await rehearse(entryOf(examples[0]));
    expect(slides['delete']![1]!.answer).toBe('3');
  });

  it('keeps the steps before one that fails, and shows the error in the others', async () => {
    const slides = await rehearse(entryOf(EXAMPLE.replace('delete pods --all', 'delete pod none')));
    expect(slides['create']).toHaveLength(4);
    expect(slides['delete']!.map((s) => s.error)).toEqual([expect.stringContaining('not found')]);
  });
});
