import { useEffect, useMemo, useSyncExternalStore } from 'react';
import { Comparison } from '../../../course/lessons/experiment/Comparison.ts';
import type { Choices, Experiment } from '../../../course/lessons/experiment/Experiment.ts';
import type {
  ComparisonState,
  PictureValues,
} from '../../../course/lessons/experiment/ExperimentRun.ts';
import type { RunSetting } from '../../../course/lessons/experiment/runExperiment.ts';
import { fetchLate } from '../kit/fetchLate.ts';
import { templateText } from '../stores/templateText.ts';
import { takeExperimentWorker } from './experimentWorker.ts';

interface Shown<Facts> extends Pick<RunSetting<Facts>, 'readPicture' | 'snapshot' | 'lastRequest'> {
  readonly before: Choices;
  readonly after?: Choices | undefined;
}

/** Returns a comparison that runs in a worker of the page. The caller must close it. */
export function pageComparison<Facts extends PictureValues>(
  experiment: Experiment,
  setting: Omit<Shown<Facts>, 'before' | 'after'>,
): Comparison<Facts> {
  return new Comparison(experiment, {
    ...setting,
    template: templateText,
    fetchCode: fetchLate,
    startWorker: takeExperimentWorker,
  });
}

const begun = new WeakMap<Experiment, unknown>();

/** Begins the runs with which `useComparison` will go on. They end when the signal aborts. */
export function compareAhead<Facts extends PictureValues>(
  experiment: Experiment,
  { before, after, ...setting }: Shown<Facts>,
  signal: AbortSignal,
): void {
  const comparison = pageComparison(experiment, setting);
  begun.set(experiment, comparison);
  comparison.show(before, after);
  signal.addEventListener('abort', () => comparison.close());
}

const subscribeToNothing = () => () => undefined;

/**
 * Runs an experiment with the given choices while the component is mounted. Another experiment,
 * reader or snapshot starts from scratch, so they must keep their identity.
 */
export function useComparison<Facts extends PictureValues>(
  experiment: Experiment | undefined,
  { before, after, readPicture, snapshot, lastRequest }: Shown<Facts>,
): { readonly state: ComparisonState<Facts>; readonly comparison: Comparison<Facts> | undefined } {
  const comparison = useMemo(
    () =>
      experiment &&
      ((begun.get(experiment) as Comparison<Facts> | undefined) ??
        pageComparison(experiment, { readPicture, snapshot, lastRequest })),
    [experiment, readPicture, snapshot, lastRequest],
  );
  const key = JSON.stringify({ before, after });
  const chosen = useMemo(() => JSON.parse(key) as Shown<Facts>, [key]);
  useEffect(() => () => comparison?.close(), [comparison]);
  useEffect(() => {
    comparison?.show(chosen.before, chosen.after);
  }, [comparison, chosen]);
  const latest = useSyncExternalStore(comparison?.subscribe ?? subscribeToNothing, () =>
    comparison?.getState(),
  );
  // The effect comes after the render, which must not pair new choices with old results.
  const state = useMemo(
    (): ComparisonState<Facts> =>
      comparison?.preview(chosen.before, chosen.after) ??
      latest ?? {
        before: { choices: chosen.before, status: 'running', progress: 0 },
        difference: 'checking',
      },
    [comparison, chosen, latest],
  );
  return { state, comparison };
}
