import type { CompareAction } from '../../../app/views/application/time/compare/actions.ts';
import { comparedExperiment } from '../../../app/views/application/time/compare/comparedExperiment.ts';
import type { EditedFile } from '../../../app/views/application/time/compare/Edit.ts';
import type { Judgment } from '../../../app/views/application/time/compare/judgeEdit.ts';
import { judgeEdit } from '../../../app/views/application/time/compare/judgeEdit.ts';
import { readEdit } from '../../../app/views/application/time/compare/readEdit.ts';
import { Comparison } from '../../../course/lessons/experiment/Comparison.ts';
import type { ComparisonState } from '../../../course/lessons/experiment/ExperimentRun.ts';
import type { SendOrder } from '../../../protocol/orders.ts';
import { stateWhen, SUPPLIES } from './experimentLab.ts';
import { HostWorker } from './HostWorker.ts';

interface Result extends Partial<Omit<Judgment, 'verdict'>> {
  readonly verdict: Judgment['verdict'] | 'refused';
  /** The refusal, or the error or outcome of each run. */
  readonly detail: string;
  readonly state?: ComparisonState;
}

/** Compares an edited file with a cluster as the page does, until the verdict is certain. */
export async function compareEdit(
  order: SendOrder,
  file: Pick<EditedFile, 'text' | 'appliedKeys'> & Partial<EditedFile>,
  action: CompareAction = 'start',
): Promise<Result> {
  const whole = { name: 'app.yaml', namespace: 'default', ...file };
  const edit = await readEdit(whole, '', order, new AbortController().signal);
  const experiment = 'refused' in edit ? edit : comparedExperiment(edit, action);
  if ('refused' in edit || 'refused' in experiment)
    return { verdict: 'refused', detail: JSON.stringify(experiment) };
  const comparison = new Comparison(experiment, {
    ...SUPPLIES,
    snapshot: edit.snapshot,
    lastRequest: edit.lastRequest,
    startWorker: () => new HostWorker(),
  });
  comparison.show({}, experiment.compare);
  const state = await stateWhen(comparison, (each) => judgeEdit(each, edit).verdict !== 'running');
  comparison.close();
  const results = [state.before, state.after].map((run) => run?.error?.detail ?? run?.outcome);
  return { ...judgeEdit(state, edit), state, detail: JSON.stringify(results) };
}
