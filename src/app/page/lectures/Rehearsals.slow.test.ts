import { beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { chapterConfig } from '../../../course/lessons/lecture/chapterConfig.ts';
import { lectureOutline } from '../../../course/lessons/lecture/outline.ts';
import { readLecture } from '../../../course/lessons/lecture/readLecture.ts';
import type { SendOrder } from '../../../protocol/orders.ts';
import { scenarioConfig } from '../../../course/scenarios/scenarios.ts';
import { connectSession } from '../../../tooling/testing/connectSession.ts';
import { LessonWorld } from '../../../tooling/testing/LessonWorld.ts';
import { longLecture } from '../../../tooling/testing/longLecture.ts';
import { releasedSample } from '../../../tooling/testing/releasedSample.ts';
import { RecentCalls } from '../../../worker/simulated/RecentCalls.ts';
import { session } from '../../base/session/session.ts';
import { templateText } from '../../base/stores/templateText.ts';
import { prepareAhead } from './prepareAhead.ts';
import { Rehearsal } from './Rehearsal.ts';
import { Rehearsals, RUNS_MAX } from './Rehearsals.ts';
import { Walk } from './Walk.ts';

vi.mock('../../base/stores/templateText.ts', { spy: true });

const pageWorld = new LessonWorld();
/** The messages to the worker since the last lecture was opened. */
const { sent, orders } = connectSession(pageWorld);
const order: SendOrder = (given) => session.order(given);
const hash = () => order({ ask: 'hash' });
const starts = () => orders('startTrial').length;

beforeAll(() => order({ ask: 'start', config: scenarioConfig('small', 1), paused: true }));

function open(source: string) {
  const read = readLecture(source);
  if ('problems' in read) throw new Error(JSON.stringify(read.problems));
  const lecture = read.value;
  const outline = lectureOutline(lecture);
  const rehearsals = new Rehearsals(lecture, () => undefined);
  onTestFinished(() => rehearsals.close());
  sent.length = 0;
  const walk = new Walk(outline, {
    enter: ({ chapter }) => rehearsals.runOf(chapter).started,
    slidesOf: (entry) => rehearsals.stepOf(entry)?.slides,
    approach: (entry) => rehearsals.approach(entry, true),
    seek(entry, at) {
      const [{ hidden }, { end }] = [rehearsals.runOf(entry.chapter), rehearsals.stepOf(entry)!];
      return order({ ask: 'showHidden', profile: 'lecture', hidden, end, at });
    },
    show: () => undefined,
    setBusy: () => undefined,
  });
  const hashOf = (step: number) => walk.move({ step, slide: 0 }).then(hash);
  const prepare = (signal = new AbortController().signal) =>
    prepareAhead(rehearsals, outline, 0, signal);
  return { lecture, walk, hashOf, prepare };
}

it.each(['recorded', 'written'] as const)(
  'slide 1 of 6 and of 60 %s slides costs the same orders',
  async (form) => {
    const costs = [];
    for (const slides of [6, 60]) {
      await open(longLecture(slides, form)).hashOf(0);
      costs.push(JSON.stringify(sent).replaceAll(/"(id|hidden)":\d+/g, ''));
    }
    expect(costs[0]).toContain('"POST"');
    expect(costs[1]).toBe(costs[0]);
  },
);

it('[WH1] preparing the rest changes nothing of a slide, and leaves one order for the last', async () => {
  // This check sends its request in the very microsecond of the first slide.
  const check = '"id":"slide-2","let":{"pods":{"run":"kubectl get pods"}}';
  const { walk, hashOf, prepare } = open(
    longLecture(4, 'written').replace('"id":"slide-2"', check),
  );
  const first = await hashOf(0);
  const { now } = session;
  await prepare();
  expect([await hash(), session.now]).toEqual([first, now]);
  sent.length = 0;
  await walk.move({ step: 3, slide: 0 });
  expect(sent).toMatchObject([{ order: { ask: 'showHidden' } }]);
  expect(walk.slidesOf(3)![0]!.error).toBeUndefined();
  expect(await hashOf(0)).toBe(first);
});

it('[WH2] shows a released lecture as one uninterrupted run has it, whatever is done live', async () => {
  const { lecture, hashOf } = open(String(releasedSample('1.1.0-shop.lecture.yaml')));
  const chapter = lecture.chapters[0]!;
  const world = new LessonWorld();
  await world.order({ ask: 'start', config: chapterConfig(chapter), paused: true });
  const steps = await new Rehearsal(lecture, world, new AbortController().signal).run(chapter);
  for (const step of [1, 0, 3, 2]) {
    await world.order({ ask: 'seek', at: steps[step]![0]!.at });
    expect(await hashOf(step)).toBe(await world.order({ ask: 'hash' }));
    const rows = { ask: 'trace', limit: 20_000 } as const;
    expect(await order(rows)).toEqual(await world.order(rows));
    await order({ ask: 'command', command: { do: 'addWorker' } });
    await order({ ask: 'advance', us: 5e6 });
  }
});

it('a slide has the calls of its last seconds, also those before the previous slide', async () => {
  const { hashOf } = open(`{ id: l, title: T, chapters: [{ title: T, steps: [
    { id: call, kind: tour, text: T, do: [run: kubectl run web --image=nginx --port=80 --expose,
      wait: 20s, run: kubectl exec web -- curl -s web] },
    { id: later, kind: tour, text: T, do: [wait: 2s] } ] }] }`);
  await hashOf(1);
  expect(RecentCalls.of(pageWorld.cluster).all()).toMatchObject([{ port: 80 }]);
});

const run = (name: string, end = '30s'): string => `{ title: T, start: { cluster: small }, steps: [
  { id: ${name}-early, kind: tour, text: T, at: 10s, do: [{ run: kubectl run ${name} --image=nginx, at: 9s }] },
  { id: ${name}-late, kind: question, text: Q, after: Because, at: ${end}, options: [value: A, value: B], answer: B } ] }`;

it('runs each chapter once when the order alternates between them', async () => {
  const { hashOf } = open(`{ id: l, title: T, chapters: [${run('a')}, ${run('b')}],
    order: [{ title: T, steps: [a-late, b-early, a-early, b-late] }] }`);
  const hashes = [];
  for (const step of [0, 1, 2, 3, 0, 1, 2, 3]) hashes.push(await hashOf(step));
  expect(new Set(hashes).size).toBe(4);
  expect(hashes.slice(4)).toEqual(hashes.slice(0, 4));
  expect(starts()).toBe(2);
});

it("asks a teacher's question and gives the marked answer at the same moment", async () => {
  const { walk, hashOf } = open(`{ id: l, title: T, chapters: [${run('a')}] }`);
  await hashOf(1);
  const [asked, answered] = walk.slidesOf(1)!;
  expect([asked!.text, asked!.answer]).toEqual(['Q', undefined]);
  expect(answered).toMatchObject({ at: asked!.at, text: 'Because', answer: 'B' });
  expect(asked!.at - walk.slidesOf(0)![0]!.at).toBe(20e6);
});

it('a press interrupts a long wait in the background', async () => {
  const { walk, hashOf, prepare } = open(
    `{ id: l, title: T, chapters: [${run('a', '3600s')}, ${run('b')}] }`,
  );
  await hashOf(0);
  const press = new AbortController();
  const prepared = prepare(press.signal);
  press.abort();
  await Promise.all([hashOf(2), prepared]);
  expect(walk.slidesOf(1)).toBeUndefined();
});

it('a download that fails in the background does not become the error of a slide', async () => {
  const { walk, hashOf, prepare } = open(
    longLecture(1, 'written').replace('"kind"', '"output":true,"kind"'),
  );
  vi.doMock('./evidence/withEvidence.ts', () => Promise.reject(new Error('offline')));
  await prepare();
  vi.doUnmock('./evidence/withEvidence.ts');
  expect(walk.slidesOf(0)).toBeUndefined();
  await hashOf(0);
  expect(walk.slidesOf(0)![0]!.evidence).toHaveLength(1);
});

it.each(['do: [apply: nginx]', 'file: nginx'])(
  'tries the template of "%s" again after it has failed in the background',
  async (use) => {
    const { walk, hashOf, prepare } = open(
      `{ id: l, title: T, chapters: [{ title: T, steps: [{ id: a, kind: tour, text: T, ${use} }] }] }`,
    );
    vi.mocked(templateText).mockRejectedValueOnce(new Error('offline'));
    await prepare();
    expect(walk.slidesOf(0)).toBeUndefined();
    await hashOf(0);
    expect(walk.slidesOf(0)![0]!.error).toBeUndefined();
  },
);

it('keeps a limited number of runs, and repeats one that it has dropped', async () => {
  const chapters = Array.from({ length: RUNS_MAX + 1 }, (_, n) => run(`web${n}`));
  const { walk, hashOf } = open(`{ id: l, title: T, chapters: [${chapters.join()}] }`);
  const first = await hashOf(0);
  for (const n of chapters.keys()) await walk.move({ step: 2 * n, slide: 0 });
  expect(await hashOf(0)).toBe(first);
  expect(starts()).toBe(RUNS_MAX + 2);
});
