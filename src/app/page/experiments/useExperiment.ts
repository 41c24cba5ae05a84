import { useEffect, useEffectEvent, useMemo, useState } from 'react';
import { allChoices } from '../../../course/lessons/experiment/choices.ts';
import type { Choices, Experiment } from '../../../course/lessons/experiment/Experiment.ts';
import { variantOf } from '../../../course/lessons/experiment/variantOf.ts';
import { parseKey } from '../../../protocol/keys.ts';
import { useComparison, compareAhead } from '../../base/experiment/useComparison.ts';
import { translate } from '../../base/kit/translate.ts';
import { isChanged, mainControl, runSetting } from './controlTexts.ts';
import type { ExperimentProps } from './ExperimentProps.ts';
import { finishedRun } from './finishedRun.ts';
import { beforeChoices, isPredicted, openingChoices } from './linkedChoices.ts';
import { readRunPicture } from '../pictures/readRunPicture.ts';
import { preloadPicture } from '../pictures/loadPicture.ts';
import type { Setup } from './Setup.ts';

/** The chosen values. An open prediction sets them to its own. */
function useChoices({ experiment, choices: given, guessing }: ExperimentProps) {
  const asked = guessing && experiment.predict && allChoices(experiment, experiment.predict.values);
  const [choices, setChoices] = useState(
    () => asked ?? { ...openingChoices(experiment), ...given },
  );
  const isAsking = asked !== undefined && guessing!.isOpen;
  const fitsQuestion = asked !== undefined && isPredicted(experiment, choices);
  if (isAsking && !fitsQuestion) setChoices(asked);
  return { choices, setChoices, isAsking, isRevealed: fitsQuestion && !isAsking };
}

/** Begins the runs with which an experiment opens, before it is shown. */
export function runExperimentAhead(
  experiment: Experiment,
  given: Choices | 'predicted',
  signal: AbortSignal,
): void {
  const choices =
    given === 'predicted' && experiment.predict
      ? allChoices(experiment, experiment.predict.values)
      : { ...openingChoices(experiment), ...(given !== 'predicted' && given) };
  const before = beforeChoices(experiment, choices);
  const after = experiment.controls.some((control) => isChanged(control, choices))
    ? choices
    : undefined;
  compareAhead(experiment, { before, after, readPicture: readRunPicture }, signal);
  preloadPicture(experiment.picture);
}

/** Keeps the chosen values of an experiment, and runs them against those of Before. */
export function useExperiment(props: ExperimentProps) {
  const { experiment, guessing, onChoose, onDrawn } = props;
  const { choices, setChoices, isAsking, isRevealed } = useChoices(props);
  const [plays, setPlays] = useState(0);
  const [hasChosen, setHasChosen] = useState(false);
  const baseline = useMemo(
    () => variantOf(experiment, beforeChoices(experiment, choices)),
    [experiment, choices],
  );
  const variant = useMemo(() => variantOf(experiment, choices), [experiment, choices]);
  const changed = experiment.controls.filter((control) => isChanged(control, choices));
  const { state, comparison } = useComparison(experiment, {
    before: baseline.choices,
    after: changed.length > 0 ? variant.choices : undefined,
    readPicture: readRunPicture,
  });
  const { before, after } = state;
  const last = after ?? before;
  const isBusy = [before, last].some(({ status }) => status === 'running');
  const reportDrawn = useEffectEvent(() => onDrawn?.());
  useEffect(() => {
    if (!isBusy) reportDrawn();
  }, [isBusy]);
  const hasResult = isRevealed && last.status === 'done';
  const reportResult = useEffectEvent(() => guessing?.onResult?.(last.answer));
  useEffect(() => {
    if (hasResult) reportResult();
  }, [hasResult]);
  useEffect(() => {
    preloadPicture(experiment.picture);
  }, [experiment]);
  const choose = (some: Choices): void => {
    const next = allChoices(experiment, { ...choices, ...some });
    setChoices(next);
    setHasChosen(true);
    setPlays(0);
    onChoose?.(next);
  };
  const subject = 'subject' in baseline.picture && before.time?.recording?.subject;
  const name = after
    ? undefined
    : subject
      ? parseKey(subject).name
      : translate('experiment:result');
  const described = changed.length > 0 ? changed : [mainControl(experiment)];
  // Before and After alone read as two moments of one run. A slide with both has no room for more.
  const isNumbered = isAsking || (isRevealed && props.layout === 'page');
  const titles = [baseline, variant]
    .map((each) => runSetting(described, each))
    .map((setting, index) => ({
      name,
      setting: isNumbered
        ? translate('experiment:predict.run', { number: index + 1, setting })
        : setting,
    }));
  return {
    setup: { experiment, variant, isAsking, onChoose: choose } satisfies Setup,
    state,
    isBusy,
    isRevealed,
    isPreset: isRevealed && !hasChosen,
    titles,
    plays,
    setPlays,
    retry: () => comparison?.retry(),
    finished: () => finishedRun(comparison!, variant),
  };
}
