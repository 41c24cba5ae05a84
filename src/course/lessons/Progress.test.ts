import { describe, expect, it } from 'vitest';
import type { Progress } from './Progress.ts';
import { idsOf, mergeProgress } from './Progress.ts';

const NONE: Progress = { name: '', done: [], helped: [], exams: [], seen: [], guesses: {} };

describe('imported progress', () => {
  it('gives its name only to a learner who has none', () => {
    expect(mergeProgress({ ...NONE, name: 'Mina' }, { name: 'Jun' }).name).toBe('Mina');
    expect(mergeProgress(NONE, { name: 'Jun' }).name).toBe('Jun');
  });

  it('gives its id to a learner who has done nothing here and has no other name, and keeps both ids', () => {
    const idsAfter = (own: Partial<Progress>, name: string) =>
      idsOf(mergeProgress({ ...NONE, id: 'own', ...own }, { id: 'file', name })).join();
    for (const own of [{}, { name: 'Jun' }])
      for (const name of ['', 'Jun']) expect(idsAfter(own, name)).toBe('file,own');
    for (const own of [{ name: 'Mina' }, { done: ['l.a'] }])
      expect(idsAfter(own, 'Jun')).toBe('own,file');
  });

  it('adds its tasks; one counts as helped until either side did it without help', () => {
    const own = { ...NONE, done: ['l.a', 'l.b', 'l.c'], helped: ['l.a', 'l.b'] };
    const added = { done: ['l.b', 'l.c', 'l.d'], helped: ['l.c', 'l.d'] };
    expect(mergeProgress(own, added)).toMatchObject({
      done: ['l.a', 'l.b', 'l.c', 'l.d'],
      helped: ['l.a', 'l.d'],
    });
  });

  it('adds what was seen, and keeps the first guess and the place', () => {
    const place = { course: 'kubernetes', chapter: 'why', item: 'lecture/a' };
    const own = { ...NONE, seen: ['lecture/a'], place, guesses: { a: { chosen: 'first' } } };
    const merged = mergeProgress(own, {
      seen: ['lecture/a', 'experiment/a'],
      place: { ...place, chapter: 'pods' },
      guesses: { a: { chosen: 'second' }, b: { chosen: 'only' } },
    });
    expect(merged).toEqual({
      ...own,
      seen: ['lecture/a', 'experiment/a'],
      guesses: { a: { chosen: 'first' }, b: { chosen: 'only' } },
    });
  });

  it('adds its exams: each once, newest first, 20 at most', () => {
    const exams = (from: number) =>
      Array.from({ length: 15 }, (_, i) => ({ seed: 1, begun: from + i, seconds: 60, tasks: [] }));
    const merged = mergeProgress({ ...NONE, exams: exams(1) }, { exams: exams(11) });
    expect(merged.exams.map((e) => e.begun)).toEqual(Array.from({ length: 20 }, (_, i) => 25 - i));
  });
});

it('keeps the lessons finished that have gained tasks, but does no task for a newer learner', () => {
  const doneAfter = (...done: string[]) => mergeProgress(NONE, { done }).done;
  expect(doneAfter('write-claim.claim', 'write-blog.blog')).toEqual(
    expect.arrayContaining([
      'write-claim.shop',
      'write-claim.lose',
      'write-blog.post',
      'write-blog.lose',
    ]),
  );
  expect(doneAfter('write-blog.database', 'write-blog.blog')).not.toContain('write-blog.post');
});
