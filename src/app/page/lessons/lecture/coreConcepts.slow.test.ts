import { beforeAll, describe, expect, it, vi } from 'vitest';
import { lectureOutline, secondsOf, slideNumber } from '../../../../lessons/lecture/outline.ts';
import { stringsIn } from '../../../../lessons/readLesson.ts';
import type { SendOrder } from '../../../../protocol/orders.ts';
import { startConfig } from '../../../../lessons/startConfig.ts';
import { LessonWorld } from '../../../../testing/LessonWorld.ts';
import { binaryOf } from '../../../base/story/actors.ts';
import EXAMPLE from '../editor/exampleLecture.yaml?raw';
import MANUAL from '../../../../docs/writing-lectures.md?raw';
import type { LectureEntry } from './lectureList.ts';
import { readEntry, useLectures } from './lectureList.ts';
import { survivedBy } from './measures.ts';
import { Rehearsal } from './Rehearsal.ts';
import type { Slide } from './Slide.ts';

const world = new LessonWorld();

vi.mock('../../../base/session/session.ts', () => ({
  session: { order: ((order) => world.order(order)) as SendOrder },
}));
vi.mock('../../../base/i18n/loadTexts.ts', () => ({ loadTexts: () => Promise.resolve() }));

/** Runs a lecture and returns the slides of each step by its id. */
async function rehearse({ lecture }: LectureEntry): Promise<Record<string, readonly Slide[]>> {
  const all: Record<string, readonly Slide[]> = {};
  for (const chapter of lecture.chapters) {
    const config = startConfig(chapter.start);
    await world.order({ ask: 'start', config, paused: true });
    const steps = await new Rehearsal(lecture, world, new AbortController().signal).run(chapter);
    for (const [i, { id }] of chapter.steps.entries()) all[id] = steps[i]!;
  }
  return all;
}

function entryOf(source: string): LectureEntry {
  const read = readEntry(source);
  if ('problems' in read) throw new Error(JSON.stringify(read.problems));
  return read.value;
}

describe('the lecture core-concepts', () => {
  const entry = useLectures.getState()[0]!;
  const outline = lectureOutline(entry.lecture);
  let slides: Record<string, readonly Slide[]>;
  beforeAll(async () => void (slides = await rehearse(entry)), 120_000);
  const beatsOf = (id: string): string[] =>
    slides[id]!.map(({ scene }) => scene!.of.beats[scene!.beat]!.caption);

  it('takes at most 45 minutes, has every kind of step, and notes and both languages everywhere', () => {
    expect(secondsOf(entry.lecture.chapters)).toBeLessThanOrEqual(45 * 60);
    expect(new Set(outline.map((e) => e.step.kind)).size).toBe(8);
    expect(outline.filter((e) => !e.step.notes)).toEqual([]);
    const paths = [...stringsIn(entry.lecture, [])].map(([, path]) => path.join('.'));
    const inLanguage = (id: string): string[] =>
      paths.filter((p) => p.endsWith(id)).map((p) => p.slice(0, -id.length));
    expect(inLanguage('.ko')).toEqual(inLanguage('.en'));
  });

  it('runs every step', () => {
    const failed = Object.entries(slides).filter(([, own]) => own[0]!.error !== undefined);
    expect(failed.map(([id, own]) => `${id}: ${own[0]!.error}`)).toEqual([]);
  });

  it('numbers its slides without gaps or letters', () => {
    const numbers = outline.flatMap((e) => slides[e.step.id]!.map((_, i) => slideNumber(e, i)));
    expect(numbers).toEqual(Array.from({ length: outline.at(-1)!.last }, (_, i) => String(i + 1)));
  });

  it('has no variable in a text that the contents show', () => {
    expect(outline.filter((e) => JSON.stringify(e.step.text).includes('${{'))).toEqual([]);
  });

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
    expect(slides['schedule']![0]!.scene!.of.beats[0]!.params).toMatchObject({
      out: 4,
      kind: 'resources',
    });
    for (const { step } of outline) {
      if (step.kind !== 'scene') continue;
      const names = slides[step.id]!.map(({ scene }) =>
        scene!.of.beats[scene!.beat]!.name.replace(/.*[:.]/, ''),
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
      const { of, beat } = slides[id]![slide]!.scene!;
      return of.beats[beat]!.params;
    };
    expect([saidAt('schedule', 2), saidAt('by-load', 0), saidAt('by-label', 0)]).toMatchObject([
      { pod: 'nginx', node: 'worker-3', other: 'worker-2', why: 'mostRoom' },
      { pod: 'api', node: 'worker-2', other: 'worker-3', why: 'mostRoom' },
      { pod: 'picky', node: 'worker-1', kind: 'selector' },
    ]);
  });

  it('shows the hops and outputs that its texts describe', () => {
    expect(slides['odd']![0]!.losses!.map(survivedBy)).toEqual([0, 0, 1, 1, 2, 2]);
    const ends = (id: string): string[] =>
      slides[id]![0]!.hop!.pairs.map(({ from, to }) => `${binaryOf(from)} ${binaryOf(to)}`);
    expect(ends('logs')).toEqual(['kubectl kube-apiserver', 'kube-apiserver kubelet']);
    expect(ends('start-pod')).toEqual(['kube-apiserver kubelet']);
    expect(slides['ingress']![0]!.service!.namespaces[0]).toMatchObject({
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
    expect(slides['back-off']![0]!.output).toMatch(/CrashLoopBackOff[^]*Exit Code: +0/);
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
