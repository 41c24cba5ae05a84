import { describe, expect, it } from 'vitest';
import { lectureOutline } from '../../../course/lessons/lecture/outline.ts';
import { readLecture } from '../../../course/lessons/lecture/readLecture.ts';
import type { Lecture } from '../../../course/lessons/lecture/Lecture.ts';
import type { Move } from './Walk.ts';
import { Walk } from './Walk.ts';

const chapter = (n: number): string =>
  `{title: T, steps: [{id: t${n}, kind: title, text: T}, {id: s${n}, kind: tour, text: T}]}`;
const { value } = readLecture(
  `{id: l, title: T, chapters: [${chapter(0)}, ${chapter(1)}, ${chapter(2)}]}`,
) as { value: Lecture };

/** A walk through three chapters, each a title and a step of three slides. */
function start() {
  const page = { cluster: '', shown: '', rehearsals: 0, fails: false };
  const done = [0, 0, 0];
  const steps = [[0], [1, 2, 3]].map((all) => all.map((at) => ({ at, vars: {} })));
  const walk = new Walk(lectureOutline(value), {
    enter: async () => (page.cluster = 'new'),
    slidesOf: (entry) => (entry.index < done[entry.chapter]! ? steps[entry.index] : undefined),
    async approach(entry) {
      if (done[entry.chapter]!++ === 0) page.rehearsals++;
    },
    async seek(entry, at) {
      if (page.fails) throw new Error('no room');
      return (page.cluster = `${entry.chapter}@${at}`);
    },
    show: ({ step, slide, view }) => (page.shown = `${step}.${slide} ${view ?? ''}`.trim()),
    setBusy: () => undefined,
  });
  const press = (...moves: Move[]) => Promise.all(moves.map((move) => walk.move(move)));
  return { page, walk, press };
}

const times = (n: number, move: Move): Move[] => Array.from({ length: n }, () => move);

describe('Walk', () => {
  it('runs nothing for a title, until its cluster is asked for', async () => {
    const { page, walk, press } = start();
    const arrived = press({ step: 2, slide: 0 });
    expect(page.shown).toBe('2.0');
    await arrived;
    expect(page.rehearsals).toBe(0);
    await walk.openCluster();
    expect(page.cluster).toBe('1@0');
  });

  it('returns from a detour without showing its slide, and drops it for a press', async () => {
    const { page, walk, press } = start();
    await press(1);
    const visits: string[] = [];
    const visit = async (view: string) => void visits.push(`${view} behind ${page.shown}`);
    await walk.detour({ step: 1, slide: 2, visit });
    expect(page.cluster).toBe('0@1');
    await Promise.all([walk.detour({ step: 1, slide: 2, visit }), press(1)]);
    expect(visits).toEqual(['0@3 behind 1.0 0@1']);
  });

  it.each([1, 3, 5, 7, 11])('counts each of %i presses that come at once', async (n) => {
    const [fast, slow] = [start(), start()];
    await fast.press(...times(n, 1));
    for (const move of times(n, 1)) await slow.press(move);
    expect(fast.page).toEqual(slow.page);
    expect(fast.page.cluster).toBe(`${Math.floor(n / 4)}@${n % 4}`);
  });

  it('keeps the cluster of a live demo until the slide changes', async () => {
    const { page, walk, press } = start();
    await press(...times(11, 1));
    page.cluster = 'demo';
    walk.keepDemo();
    await press(walk.place, 1);
    await walk.detour({ step: 5, slide: 0, visit: async () => undefined });
    expect(page).toMatchObject({ shown: '5.2 2@3', cluster: 'demo' });
    await press(-1, 1);
    expect([page.cluster, walk.hasDemo]).toEqual(['2@3', false]);
  });

  it('stops at both ends', async () => {
    const { page, press } = start();
    await press(-1, -1, ...times(20, 1), -1);
    expect(page.shown).toBe('5.1 2@2');
  });

  it('goes back into the last slide of a chapter that has not been run', async () => {
    const { page, press } = start();
    await press({ step: 4, slide: 0 }, -1, -1);
    expect(page).toMatchObject({ shown: '3.1 1@2', cluster: '1@2', rehearsals: 1 });
  });

  it('shows a known slide at once, and restores its cluster afterwards', async () => {
    const { page, press } = start();
    for (const move of times(5, 1)) await press(move);
    const restored = press(-1, -1);
    expect(page).toMatchObject({ shown: '1.2 0@3', cluster: '1@1' });
    await restored;
    expect(page.cluster).toBe('0@3');
  });

  it('restores the cluster after live use, and after a failure', async () => {
    const { page, walk, press } = start();
    await press(1);
    walk.forgetCluster();
    Object.assign(page, { cluster: 'changed', fails: true });
    await expect(press(walk.place)).rejects.toThrow('no room');
    page.fails = false;
    await press(1);
    expect(page).toMatchObject({ cluster: '0@2', rehearsals: 1 });
  });
});
