import { describe, expect, it } from 'vitest';
import { lectureOutline, listedSlides } from './lecture/outline.ts';
import { proseAt } from './lecture/prose.ts';
import { readLecture } from './lecture/readLecture.ts';

const SOURCES = import.meta.glob<string>('../scenarios/lectures/chapter-*.yaml', {
  query: '?raw',
  import: 'default',
  eager: true,
});

describe.each(Object.entries(SOURCES))('%s', (_, source) => {
  const read = readLecture(source);
  if ('problems' in read) throw new Error(JSON.stringify(read.problems));
  const steps = lectureOutline(read.value).map(({ step }) => step);

  it.each(['en', 'ko'] as const)('has up to 70 words of prose for every slide (%s)', (language) => {
    for (const step of steps) {
      for (let slide = 0; slide < listedSlides(step); slide++) {
        const prose = proseAt(step, slide);
        const words = typeof prose === 'object' ? prose[language]?.split(/\s+/) : undefined;
        expect(words, step.id).toBeDefined();
        expect(words!.length, step.id).toBeLessThanOrEqual(70);
      }
    }
  });

  it('cites no chapter by number, because teachers reorder them', () => {
    expect(source).not.toMatch(/chapters? \d|\d장/i);
  });

  it('does not stop to explain the shell', () => {
    expect(source).not.toMatch(/`(\| )?(grep|&&|for|cut|head|uniq)[ `]/);
  });

  it('goes at most five steps without a question, a task or an experiment', () => {
    const marks = steps.map((step) =>
      'try' in step || ['question', 'experiment'].includes(step.kind) ? '?' : '.',
    );
    expect(marks.join('')).not.toMatch(/\.{6}/);
  });

  it('leaves the storage of a workload the whole slide, so that its picture does not turn upright', () => {
    const narrowed = steps.filter(
      (step) =>
        'show' in step &&
        step.show === 'storage' &&
        /^(?:Deployment|StatefulSet)\//.test(step.subject ?? '') &&
        step.yaml &&
        step.yaml.slide !== false,
    );
    expect(narrowed.map(({ id }) => id)).toEqual([]);
  });

  it('checks the result of every step that has a cluster', () => {
    const unchecked = steps.filter((step) =>
      step.kind === 'question' ? step.answer !== undefined : 'do' in step && !step.until,
    );
    expect(unchecked.map(({ id }) => id)).toEqual([]);
  });

  it('is summed up beside a picture of the cluster, because the cover only asks', () => {
    const last = steps.at(-1)!;
    expect(steps.find(({ id }) => last.kind === 'recap' && id === last.recalls)).toHaveProperty(
      'do',
    );
  });

  it('ends with links to kubernetes.io', () => {
    const last = steps.at(-1)!;
    expect(JSON.stringify(last.kind === 'recap' && last.reading)).toContain(
      '"https://kubernetes.io/',
    );
  });

  it('has a cover and at most two other figures, for both themes', () => {
    const figures = steps.flatMap((step) => ('figure' in step && step.figure) || []);
    expect(steps[0]).toMatchObject({ kind: 'title', figure: expect.anything() });
    expect(figures.length).toBeLessThanOrEqual(3);
    for (const { file } of figures) {
      for (const name of typeof file === 'string' ? [file] : Object.values(file))
        expect(read.value.files[name], name).toContain('prefers-color-scheme: dark');
    }
  });
});
