import type { Experiment } from '../../../../../course/lessons/experiment/Experiment.ts';
import { readExperiment } from '../../../../../course/lessons/experiment/readExperiment.ts';
import type { CompareAction } from './actions.ts';
import { copiedOrigin } from './copiedOrigin.ts';
import type { Edit, EditRefusal } from './Edit.ts';
import { experimentText } from './experimentText.ts';

/** Returns the experiment to run on the snapshot of an edit. */
export function comparedExperiment(edit: Edit, action: CompareAction): Experiment | EditRefusal {
  const read = readExperiment(experimentText(edit, action, copiedOrigin(edit)));
  if ('value' in read) return read.value;
  const { code, detail } = read.problems[0]!;
  return code === 'tooLarge'
    ? { refused: 'largeFile' }
    : { refused: 'unread', message: `${code}: ${detail}` };
}
