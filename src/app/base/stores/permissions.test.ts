import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import type { Puzzle } from '../../../protocol/problems.ts';
import { hideCauses, setProject } from './lessonStore.ts';
import type { Permission } from './permissions.ts';
import { can, onPermission, setSituations } from './permissions.ts';
import { setPuzzle } from './puzzleStore.ts';

const SWITCHES = {
  embed: (embed) => setSituations({ embed }),
  writing: (isOn) => setProject(isOn ? 'shop' : ''),
  puzzle: (isOn) => setPuzzle(isOn ? ({ state: 'open' } as Puzzle) : null),
  lesson: (lesson) => setSituations({ lesson }),
  question: (openQuestion) => setSituations({ openQuestion }),
  exam: (exam) => setSituations({ exam }),
  hidden: (isOn) => hideCauses('lesson', isOn),
  noTraffic: (hiddenTraffic) => setSituations({ hiddenTraffic }),
  noRemedies: (hiddenRemedies) => setSituations({ hiddenRemedies }),
  slides: (slides) => setSituations({ slides }),
  live: (liveDemo) => setSituations({ liveDemo }),
  real: (realCluster) => setSituations({ realCluster }),
} satisfies Record<string, (isOn: boolean) => unknown>;

type State = Partial<Record<keyof typeof SWITCHES, boolean>>;

const NAMES = Object.keys(SWITCHES) as (keyof State)[];

/** Each permission as a formula, which does not depend on the order of the table's rows. */
const EXPECTED: Record<Permission, (is: State) => boolean | undefined> = {
  change: (is) => !is.real,
  request: (is) => !is.real,
  seeInside: (is) => !is.real,
  seeCauses: (is) => !is.hidden,
  seeSymptoms: (is) => !(is.hidden && is.lesson),
  seeTraffic: (is) => !is.noTraffic,
  seeMarks: (is) => !is.question,
  draft: (is) =>
    (is.writing || !(is.lesson || is.embed)) &&
    !(is.question || is.exam || is.hidden || is.slides || is.live || is.real),
  advise: (is) => !is.hidden && !is.question,
  repair: (is) => !is.exam,
  suggestValues: (is) => !is.hidden && !is.question && !is.exam,
  suggestSkeletons: (is) => !is.writing,
  suggestActions: (is) => !is.lesson,
  suggestFixes: (is) => !is.lesson && !is.slides,
  suggestRemedies: (is) => !is.noRemedies,
  addExample: (is) => !is.lesson && !is.puzzle && !is.real,
  ownFiles: (is) => !is.lesson,
  ownCluster: (is) => !is.lesson,
  trustFiles: (is) => !is.lesson && !is.slides && !is.live,
  recordWork: (is) => !is.slides,
  saveWork: (is) => !is.embed,
  switchViews: (is) => !is.embed,
  switchJobs: (is) => !is.embed && !is.lesson,
  guide: (is) => is.lesson,
};

function enter(state: State): void {
  for (const name of NAMES) SWITCHES[name](state[name] ?? false);
}

afterEach(() => enter({}));

it('gives the expected permissions in every combination of situations', () => {
  const wrong: string[] = [];
  for (let bits = 0; bits < 2 ** NAMES.length; bits++) {
    const names = NAMES.filter((_, i) => bits & (1 << i));
    const state: State = Object.fromEntries(names.map((name) => [name, true]));
    if (state.slides && state.live) continue;
    enter(state);
    for (const permission of Object.keys(EXPECTED) as Permission[])
      if (can(permission) !== Boolean(EXPECTED[permission](state)))
        wrong.push(`${permission} in ${names.join(', ')}`);
  }
  expect(wrong.slice(0, 5)).toEqual([]);
});

it('calls back only when the permission changes', () => {
  const listener = vi.fn<() => void>();
  onTestFinished(onPermission('suggestValues', listener));
  SWITCHES.lesson(true);
  expect(listener).toHaveBeenCalledTimes(0);
  hideCauses('lesson', true);
  SWITCHES.exam(true);
  hideCauses('lesson', false);
  expect(listener).toHaveBeenCalledTimes(1);
  SWITCHES.exam(false);
  expect(listener).toHaveBeenCalledTimes(2);
});
