import { it } from 'vitest';
import { clickId } from '../../../../tooling/testing/page/actions.ts';
import { expectId, expectOne } from '../../../../tooling/testing/page/expectShown.ts';
import { moveTo } from '../../../../tooling/testing/page/moves.ts';
import { Prng } from '../../../../engine/sim/Prng.ts';
import type { Action, Place } from '../../../../tooling/testing/moveActions.ts';
import { ACTIONS, LENGTH_MAX, PLACES } from '../../../../tooling/testing/moveActions.ts';
import type { Cut } from '../../../../tooling/testing/page/cutWorker.ts';
import { Learner } from '../../../../tooling/testing/page/Learner.ts';
import { chooseInTask, task } from '../../../../tooling/testing/page/task.ts';
import { sweep } from '../../../../tooling/testing/sweep.ts';

interface Sequence {
  readonly actions: readonly Action[];
  /** Interrupts the last action. */
  readonly cut: Cut;
  /** The browser has begun the reload before that action, and so loads the URL that it leaves. */
  readonly isBegun: boolean;
}

/** The actions that need a certain one before them. */
const FOLLOWS: Partial<Record<Action, readonly Action[]>> = {
  lookup: ['lesson', 'experiment'],
  return: ['lookup'],
  forward: ['back'],
};

const isPlace = (action: Action): action is Place => PLACES.includes(action as Place);

function drawSequence(seed: number): Sequence {
  const random = new Prng(seed);
  const actions: Action[] = [PLACES[seed % PLACES.length]!];
  for (let left = random.between(1, LENGTH_MAX); left > 0; left--) {
    const last = actions.findLast((one) => one !== 'reload' && one !== 'failedDownload')!;
    const possible = ACTIONS.filter((one) => FOLLOWS[one]?.includes(last) ?? true);
    actions.push(possible[random.int(possible.length)]!);
  }
  const cut: Cut = { after: random.int(4), stops: random.chance(1, 2) ? 'receiving' : 'storing' };
  return { actions, cut, isBegun: isPlace(actions.at(-1)!) && random.chance(1, 4) };
}

function titleOf({ actions, cut, isBegun }: Sequence): string {
  const worker = `the worker stops ${cut.stops} after ${cut.after}`;
  return `${actions.join(', ')}: ${worker}${isBegun ? ', and the old URL loads' : ''}`;
}

const SEEDS = sweep(
  Array.from({ length: 56 }, (_, seed) => seed),
  [1, 2, 4, 5, 6, 15, 17, 30],
);

/** A reload while a lesson is left or entered has the most to lose. */
const RISKY: readonly Sequence[] = [
  { actions: ['lesson', 'playground'], cut: { after: 0, stops: 'receiving' }, isBegun: false },
  { actions: ['lesson', 'experiment'], cut: { after: 1, stops: 'receiving' }, isBegun: false },
  { actions: ['lesson', 'experiment'], cut: { after: 3, stops: 'receiving' }, isBegun: true },
  { actions: ['playground', 'lesson'], cut: { after: 0, stops: 'storing' }, isBegun: false },
  { actions: ['lesson', 'exam'], cut: { after: 0, stops: 'receiving' }, isBegun: false },
  { actions: ['exam', 'slides'], cut: { after: 0, stops: 'receiving' }, isBegun: false },
];

for (const sequence of [...RISKY, ...SEEDS.map(drawSequence)])
  it(titleOf(sequence), async () => {
    const { actions, cut, isBegun } = sequence;
    const learner = await Learner.begin();
    for (const action of actions.slice(0, -1)) await learner.take(action);
    await learner.reloadDuring(actions.at(-1)!, cut, isBegun);
    await learner.expectNothingLost();
  });

const AT_ONCE: Cut = { after: 0, stops: 'receiving' };

it('a reload between two tasks keeps the exam', async () => {
  const learner = await Learner.begin();
  await learner.take('exam');
  await learner.reloadDuring(() => clickId('lesson/skip'), AT_ONCE);
  await learner.expectNothingLost();
});

it('a reload right after a reset resumes the task', async () => {
  const learner = await Learner.begin();
  await learner.take(() => moveTo('?lesson=bad-image'));
  async function reset(): Promise<void> {
    await chooseInTask('rebuild');
    await expectId('lesson/undo-reset').toBeVisible();
  }
  // The new cluster is stored before its clock has run to the beginning of the task.
  await learner.reloadDuring(reset, { after: 1, stops: 'storing' });
  await expectOne(task).toHaveAttribute('data-phase', 'open');
  await learner.expectNothingLost();
});

it('after a reload, Do it for me still asks before it replaces the edits of a writing lesson', async () => {
  const learner = await Learner.begin();
  await learner.take(() => moveTo('?lesson=write-deployment'));
  await learner.type();
  await learner.reload();
  await chooseInTask('help');
  await expectId('lesson/offer').toBeVisible();
  await learner.expectNothingLost();
});
