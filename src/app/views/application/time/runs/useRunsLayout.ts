import { useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Size } from '../../../../base/kit/geometry.ts';
import { isComputing } from '../../../comparison/RunHead.ts';
import { choiceOf } from '../choices.ts';
import type { TimeLayout } from '../picture/layout/layOut.ts';
import { layOut } from '../picture/layout/layOut.ts';
import type { TimeChoice, TimeInput } from '../picture/TimePictureProps.ts';
import { layOutPair, mainRun } from './layOutPair.ts';
import type { TimeRunsProps } from './TimeRunsProps.ts';

type Choices = Readonly<Record<number, TimeChoice | undefined>>;

function inputsOf(props: TimeRunsProps, size: Size, choices: Choices): (TimeInput | undefined)[] {
  const { heads, runs, medium, row = '', lane = '', closeup = '' } = props;
  const isCompared = heads.length > 1;
  return heads.map((head, run) => {
    const { recording, explanation } = runs[run] ?? {};
    if (!recording || !explanation || head.error) return undefined;
    const first = { row, lane, closeup: isCompared || isComputing(head) ? 'none' : closeup };
    const choice = choices[run] ?? choiceOf(first, recording, explanation.selected);
    return { recording, explanation, size, medium, choice, isCompared };
  });
}

/** Lays out one run. Its close-up opens by itself only if the overview stays visible too. */
function layOutAlone(given: TimeInput): TimeLayout {
  // The end of a run is not the reader's "now".
  const input = { ...given, recording: { ...given.recording, isStill: true } };
  const layout = layOut(input);
  const showsAll = layout.panels.length > 1 && layout.height <= input.size.height;
  if (!layout.hasCloseUp || input.choice.closeUp || showsAll) return layout;
  return layOut({ ...input, choice: { ...input.choice, closeUp: 'closed' } });
}

/** Returns the layout of both runs, or of the one whose close-up is open, and keeps the reader's choices. */
export function useRunsLayout(props: TimeRunsProps, size: Size) {
  const { heads, runs, medium, lane, closeup } = props;
  const { i18n, ready } = useTranslation('timePicture');
  // Choices name Pods and times, so they end with their runs.
  const id = JSON.stringify(heads.map((head, run) => [head.setting, runs[run]?.recording?.zero]));
  const [chosen, setChosen] = useState<{ id: string; choices: Choices }>({ id, choices: {} });
  if (chosen.id !== id) setChosen({ id, choices: {} });
  const { choices } = chosen;
  const inputs = inputsOf(props, size, choices);
  const enlarged = inputs.findIndex((input) => typeof input?.choice.closeUp === 'object');
  const isPair = heads.length > 1 && enlarged < 0 && !heads.some(({ error }) => error);
  const main = Math.max(0, enlarged < 0 ? mainRun(inputs) : enlarged);
  const settings = JSON.stringify([
    size,
    medium,
    lane,
    closeup,
    i18n.language,
    heads.map(isComputing),
  ]);
  const [before, after] = inputs.map((input) => input?.recording);
  const layout = useMemo(() => {
    if (!ready || size.width === 0 || !inputs[main]) return undefined;
    return isPair ? layOutPair(inputs) : layOutAlone(inputs[main]);
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- the inputs follow from these
  }, [settings, ready, isPair, choices, before, after]);
  const onChoice = (choice: TimeChoice, run: number): void =>
    setChosen({ id, choices: { ...choices, [run]: choice } });
  return { layout, isPair, inputs, main, onChoice };
}
