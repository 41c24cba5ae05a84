import type { Choices, Experiment } from '../../../course/lessons/experiment/Experiment.ts';

/** Returns every combination of the controls' values. */
export function combinationsOf({ controls }: Experiment): readonly Choices[] {
  return controls.reduce<readonly Choices[]>(
    (all, { id, values }) =>
      all.flatMap((choices) => values.map(({ name }) => ({ ...choices, [id]: name }))),
    [{}],
  );
}

function pairsIn(choices: Choices): readonly string[] {
  const entries = Object.entries(choices);
  return entries.flatMap((one, index) =>
    entries.slice(index).map((other) => JSON.stringify([one, other])),
  );
}

/** Returns a few combinations in which each value of a control meets each value of every other control. */
export function pairsOf(experiment: Experiment): readonly Choices[] {
  const all = combinationsOf(experiment);
  const missing = new Set(all.flatMap(pairsIn));
  const gain = (choices: Choices): number =>
    pairsIn(choices).filter((pair) => missing.has(pair)).length;
  const taken = new Set<Choices>();
  while (missing.size > 0) {
    const best = all.reduce((a, b) => (gain(b) > gain(a) ? b : a));
    for (const pair of pairsIn(best)) missing.delete(pair);
    taken.add(best);
  }
  return all.filter((choices) => taken.has(choices));
}
