import { FlaskConical } from 'lucide-react';
import { useEffect, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { builtInSource } from '../../../../course/lessons/experiment/builtInExperiments.ts';
import type { Experiment } from '../../../../course/lessons/experiment/Experiment.ts';
import { readExperiment } from '../../../../course/lessons/experiment/readExperiment.ts';
import { variantOf } from '../../../../course/lessons/experiment/variantOf.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { Select } from '../../../base/kit/choices.tsx';
import { fetchClicked } from '../../../base/kit/fetchLate.ts';
import { plainTitle } from '../../../base/kit/plainTitle.ts';
import { controlName, valueText } from '../../experiments/controlTexts.ts';
import { openingChoices } from '../../experiments/linkedChoices.ts';
import type { RecordedSlide } from '../Recording.ts';
import { change } from '../strip/slideActions.ts';
import { ExperimentPicker } from './ExperimentPicker.tsx';

interface Props {
  readonly slide: Extract<RecordedSlide, { kind: 'experiment' }>;
}

function useExperimentOf({ experiment: name, source }: Props['slide']): Experiment | undefined {
  const [loaded, setLoaded] = useState<{ name: string; text: string | undefined }>();
  useEffect(() => {
    if (source !== undefined) return undefined;
    let isWanted = true;
    void fetchClicked(() => builtInSource(name)).then(
      (text) => isWanted && setLoaded({ name, text }),
    );
    return () => void (isWanted = false);
  }, [name, source]);
  const text = source ?? (loaded?.name === name ? loaded.text : undefined);
  return useMemo(() => {
    const read = text === undefined ? undefined : readExperiment(text);
    return read && 'value' in read ? read.value : undefined;
  }, [text]);
}

function Values({ slide: { id, values }, experiment }: Props & { experiment: Experiment }) {
  const { t } = useTranslation('strip');
  const variant = useMemo(
    () => variantOf(experiment, { ...openingChoices(experiment), ...values }),
    [experiment, values],
  );
  return (
    <fieldset className="recorded-values spaced">
      <legend>{t('experiment.values')}</legend>
      {experiment.controls.map((control) => (
        <label key={control.id}>
          {control.sets === 'key' && !control.label
            ? t('experiment.field')
            : controlName(control, variant)}
          <Select
            values={control.values.map(({ name }) => name)}
            value={variant.choices[control.id]}
            textOf={(name) => valueText(control.values.find((value) => value.name === name)!)}
            onChoose={(name) => change(id, { values: { ...values, [control.id]: name } })}
          />
        </label>
      ))}
    </fieldset>
  );
}

/** Chooses the experiment of a slide, and the values with which it opens. */
export function ExperimentFields({ slide }: Props) {
  const { t } = useTranslation('strip');
  const experiment = useExperimentOf(slide);
  const [isPicking, setPicking] = useState(false);
  const hasOwnTitle = !experiment || slide.title !== plainTitle(experiment.question);
  return (
    <>
      {experiment && <Values slide={slide} experiment={experiment} />}
      <Button icon={FlaskConical} onClick={() => setPicking(true)}>
        {t('experiment.change')}
      </Button>
      {isPicking && (
        <ExperimentPicker
          onClose={() => setPicking(false)}
          onChoose={(chosen) =>
            change(slide.id, {
              ...chosen,
              values: undefined,
              ...(hasOwnTitle && { title: slide.title }),
            })
          }
        />
      )}
    </>
  );
}
