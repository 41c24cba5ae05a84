import type { Path } from '../readDocument.ts';
import type { Condition, Experiment } from './Experiment.ts';

interface WrittenCondition {
  readonly when: Condition;
  readonly path: Path;
}

/** Returns the conditions of the goal, the sentences and the prediction, with their paths. */
export function conditionsOf({
  goal,
  sentences,
  predict,
}: Experiment): readonly WrittenCondition[] {
  const listed = (items: readonly { when: Condition }[], ...path: Path) =>
    items.map(({ when }, index) => ({ when, path: [...path, index, 'when'] }));
  return [
    ...(goal ? [{ when: goal.when, path: ['goal', 'when'] }] : []),
    ...listed(sentences, 'sentences'),
    ...listed(predict?.options ?? [], 'predict', 'options'),
  ];
}
