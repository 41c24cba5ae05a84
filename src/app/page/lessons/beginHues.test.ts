import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { BUILT_IN_COURSES } from '../../../course/lessons/builtInCourses.ts';
import type { Lesson } from '../../../course/lessons/Lesson.ts';
import { workloadsIn } from '../../../course/lessons/workloadsIn.ts';
import { restoreHues, savedHues, workloadNamed } from '../../base/stores/workloads.ts';
import { beginHues } from './beginHues.ts';
import { switchHues } from './switchHues.ts';

const LESSONS = BUILT_IN_COURSES.flatMap(({ lessons }) => lessons);
const LECTURES = import.meta.glob<string>(
  '../../../course/scenarios/lectures/{chapter,more,real}-*.yaml',
  {
    query: '?raw',
    import: 'default',
    eager: true,
  },
);

const CREATED = /kubectl (?:run|create (?:deployment|job|cronjob)) ([a-z][a-z\d-]*)/g;

const hueOf = (name: string): number => workloadNamed('default', name).hue;

/** Returns the workloads of all manifests and commands in a lesson or a lecture. */
function namesIn(part: unknown): string[] {
  if (part instanceof Object) return [...new Set(Object.values(part).flatMap(namesIn))];
  if (typeof part !== 'string') return [];
  if (part.includes('addons enable ingress')) return ['ingress-nginx-controller'];
  if (part.includes('apiVersion:')) return workloadsIn(part).map(({ name }) => name);
  return [...part.matchAll(CREATED)].map(([, name]) => name!);
}

const ITEMS = [
  ...LESSONS.map((lesson) => ({
    id: lesson.id,
    names: namesIn(lesson),
    enter: () => beginHues(lesson),
  })),
  ...Object.values(LECTURES).map((text) => {
    const lecture = parse(text) as { id: string };
    return { id: lecture.id, names: namesIn(lecture), enter: () => switchHues({}) };
  }),
];

/** Each workload is drawn first once, and last once. */
const ordersOf = (names: readonly string[]): string[][] =>
  names.map((_, i) => [...names.slice(i), ...names.slice(0, i)]);

/** Returns the ids of some items by the hue that a workload gets in them, in any order of drawing. */
function idsByHue(name: string, items: typeof ITEMS): string[][] {
  const found = new Map<number, Set<string>>();
  for (const { id, names, enter } of items.filter((item) => item.names.includes(name))) {
    for (const order of ordersOf(names)) {
      enter();
      for (const drawn of order) {
        hueOf(drawn);
        // The page may be reloaded at any time.
        restoreHues(structuredClone(savedHues()));
      }
      found.set(hueOf(name), (found.get(hueOf(name)) ?? new Set()).add(id));
    }
  }
  return [...found.values()].map((ids) => [...ids]);
}

describe('in the built-in course', () => {
  it.each([
    ['web', /./, 'write-policy'],
    ['cart', /./, 'chapter-scheduling'],
    ['blog', /./, 'chapter-ingress'],
    ['db', /^(?:write|first)-/, 'write-blog'],
  ])('%s has one color in the items that match %s', (name, pattern, example) => {
    const items = ITEMS.filter(({ id }) => pattern.test(id));
    expect(idsByHue(name, items)).toEqual([expect.arrayContaining([example])]);
  });

  it('the workloads of an item differ while there are enough colors', () => {
    for (const { id, names, enter } of ITEMS) {
      enter();
      expect(new Set(names.map(hueOf)).size, id).toBe(Math.min(names.length, 6));
    }
  });
});

describe('own names that want the same color', () => {
  const pod = (name: string): string => `metadata: {name: ${name}}\nspec: {containers: []}\n`;
  const shop = LESSONS.find(({ id }) => id === 'write-policy')!;
  const [FIRST, BOTH] = [
    { 'shop/z.yaml': pod('db') },
    { 'shop/z.yaml': pod('db'), 'shop/a.yaml': pod('api') },
  ];

  it.each<[string, (files: Record<string, string>) => Parameters<typeof beginHues>]>([
    ["a teacher's lessons", (files): [Lesson] => [{ ...shop, files, tasks: [] }]],
    ["a learner's files", (files) => [shop, files]],
  ])('keep theirs through %s', (_, startWith) => {
    beginHues(...startWith({}));
    const wanted = hueOf('api');
    beginHues(...startWith(FIRST));
    expect(hueOf('db')).toBe(wanted);
    beginHues(...startWith(BOTH));
    expect(hueOf('api')).not.toBe(wanted);
    expect(hueOf('db')).toBe(wanted);
  });

  it('may stand beside unfinished objects', () => {
    const texts = [
      '',
      'a',
      '- b',
      'spec: [',
      'spec: *c',
      'metadata: 1\nspec: {template: 2}',
      pod('db'),
    ];
    expect(workloadsIn(texts.join('\n---\n'))).toEqual([{ namespace: 'default', name: 'db' }]);
  });
});
