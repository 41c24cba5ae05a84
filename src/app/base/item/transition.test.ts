import { expect, it } from 'vitest';
import { PLACES } from '../../../tooling/testing/moveActions.ts';
import { PageModel } from '../../../tooling/testing/PageModel.ts';
import type { Move } from './OpenItem.ts';
import { hidesFrame, isInFrame, isLecture, NOTHING_OPEN } from './OpenItem.ts';
import { transition } from './transition.ts';

type Change = readonly [name: string, apply: (page: PageModel) => unknown];

/** A reload can find any URL: the browser may have chosen it before a move, or the user may have typed it. */
const RELOADS = PLACES.flatMap((place): Change[] => [
  [`load ${place}`, (page) => page.reload(place, false)],
  [`load ${place} without its code`, (page) => page.reload(place, true)],
]);

/** Back and Forward can reach any place, so the model needs no history. */
const MOVES: readonly Change[] = [
  ...PLACES.map((place): Change => [`open ${place}`, (page) => page.request(place, 'link')]),
  ...PLACES.map((place): Change => [`back to ${place}`, (page) => page.request(place, 'history')]),
  ['look up', (page) => page.request('article', 'lookup')],
  ['back to a lookup', (page) => page.request('article', 'history', { isLookup: true })],
  ['return', (page) => page.request('lesson', 'return')],
  ['a link fails', (page) => page.request('article', 'link', { fails: true })],
  ['back fails', (page) => page.request('lesson', 'history', { fails: true })],
];

/** A move that is requested during another one only waits, so three examples are enough. */
const HURRIED = MOVES.filter(([name]) =>
  /^(open slides|back to playground|back fails)$/.test(name),
);

/** Returns all that can happen next, apart from a reload. */
function changesOf({ tasks, open }: PageModel): readonly Change[] {
  const steps = tasks.map(({ steps: [step] }, i): Change => [step!, (page) => page.advance(i)]);
  if (tasks.length > 0) return open.move && !open.next ? [...steps, ...HURRIED] : steps;
  const closing: Change = ['close the lecture', (page) => page.closeLecture()];
  return isLecture(open.item) ? [...MOVES, closing] : MOVES;
}

/** Returns what is wrong with a page that has nothing left to do. */
function faultAtRest({ open, stored, playing, reached, isUrlLocked }: PageModel): string | false {
  const { item, lesson, cluster } = open;
  const { profile, areFilesAside, attempt } = stored;
  if (open.phase !== 'shown' || open.move || open.next) return 'a move does not end';
  if (isUrlLocked) return 'the URL stays locked';
  const isReached = {
    playground: isInFrame(item),
    course: isInFrame(item),
    exam: item === 'lesson',
  };
  if (reached && !(Reflect.get(isReached, reached) ?? item === reached))
    return 'another item is open';
  if (cluster === 'none') return item !== 'experiment' && 'no cluster has started';
  if (cluster !== profile) return 'the value names another cluster';
  if ((item === 'lesson') !== (playing !== undefined)) return 'the player has another lesson';
  if (areFilesAside !== (lesson !== 'none')) return 'the files do not belong to the lesson';
  if (areFilesAside && attempt !== lesson) return 'the lesson is not stored';
  if (item === 'experiment') return profile === 'lecture' && 'a lecture has not ended';
  const own = item === 'playground' ? 'own' : item === 'lesson' ? 'lesson' : 'lecture';
  return profile !== own && 'the item has the cluster of another';
}

function faultOf(page: PageModel): string | false {
  const { open, tasks } = page;
  if (tasks.length === 0) return faultAtRest(page);
  if (!tasks.some((_, i) => page.copy().advance(i))) return 'all effects wait';
  const showsFrame = isInFrame(open.item) && !hidesFrame(open) && open.phase !== 'starting';
  return showsFrame && open.cluster === 'lecture' && "the frame shows a lecture's cluster";
}

it('can show every state that any sequence of moves and reloads reaches, and loses no work', () => {
  const first = new PageModel();
  first.reload('playground', false);
  const reached = new Map([[first.key, { page: first, path: '' }]]);
  const reloaded = new Set<string>();
  const faults = new Map<string, string>();
  // The search is breadth-first, so a fault is reported with its shortest sequence.
  for (const { page, path } of reached.values()) {
    const stored = JSON.stringify(page.stored);
    const reloads = reloaded.has(stored) ? [] : RELOADS;
    reloaded.add(stored);
    for (const [name, apply] of [...changesOf(page), ...reloads]) {
      const next = { page: page.copy(), path: `${path}, ${name}` };
      try {
        apply(next.page);
        const { key } = next.page;
        if (reached.has(key)) continue;
        const fault = faultOf(next.page);
        if (fault) throw new Error(fault);
        reached.set(key, next);
      } catch (error) {
        if (!faults.has(String(error))) faults.set(String(error), next.path);
      }
    }
  }
  expect(Object.fromEntries(faults)).toEqual({});
  const atRest = [...reached.values()].filter(({ page }) => page.tasks.length === 0);
  const open = atRest.map(({ page }) => `${page.open.item} ${page.open.lesson}`);
  expect([...new Set(open)].sort()).toEqual([
    'article exam',
    'article lesson',
    'article none',
    'experiment exam',
    'experiment none',
    'lesson exam',
    'lesson lesson',
    'playground none',
    'slides exam',
    'slides lesson',
    'slides none',
  ]);
});

const moveTo = (to: Move['to'], way: Move['way'] = 'link'): Move => ({
  url: new URL('http://host/'),
  to,
  way,
  isLookup: way === 'lookup',
});

it.each([
  ['lesson', moveTo('playground'), 'endLesson'],
  ['lesson', moveTo('article'), 'endLesson'],
  ['lesson', moveTo('experiment'), 'endLesson'],
  ['lesson', moveTo('article', 'lookup'), 'suspendLesson'],
  ['lesson', moveTo('course'), undefined],
  ['lesson', moveTo('lesson'), undefined],
  ['exam', moveTo('playground'), 'endLesson'],
  ['exam', moveTo('slides'), 'suspendLesson'],
] as const)('decides what becomes of an open %s (%#)', (lesson, move, effect) => {
  const open = { ...NOTHING_OPEN, item: 'lesson', cluster: 'lesson', lesson, next: move } as const;
  const [, ...effects] = transition(open, { type: 'downloaded', move });
  expect(effects).toEqual(['writeUrl', effect, 'unlockUrl', 'show', 'enter'].filter(Boolean));
});

it.each(['downloaded', 'downloadFailed', 'drawn', 'abandoned'] as const)(
  'ignores "%s" of a move that a later one has replaced',
  (type) => {
    const open = { ...NOTHING_OPEN, next: moveTo('course') };
    expect(transition(open, { type, move: moveTo('lesson') })).toEqual([open]);
  },
);
