import { useTranslation } from 'react-i18next';
import { chosenValue } from '../../../course/lessons/experiment/choices.ts';
import type { Control, ControlValue } from '../../../course/lessons/experiment/Experiment.ts';
import { Segmented } from '../../base/kit/choices.tsx';
import { controlName, fieldName, isChanged, valueText } from './controlTexts.ts';
import type { Setup } from './Setup.ts';

interface Props {
  readonly control: Control;
  readonly setup: Setup;
}

const isTranslated = ({ label }: ControlValue): boolean => typeof label === 'object';

/** A control's value, after its default if that differs. */
function FixedValue({ control, setup: { variant } }: Props) {
  const [was, now] = [{}, variant.choices].map((each) => valueText(chosenValue(control, each)));
  if (!isChanged(control, variant.choices)) return <div>{now}</div>;
  return (
    <div className="predict-change">
      <del>{was}</del> → <ins>{now}</ins>
    </div>
  );
}

/** The values of a control, as a radio group that is named by its field. */
export function ControlButtons({ control, setup }: Props) {
  const { experiment, variant, onChoose } = setup;
  const { i18n } = useTranslation('experiment');
  if (setup.isAsking) return <FixedValue control={control} setup={setup} />;
  const { id, values } = control;
  const isWorded = values.every(isTranslated) || (!variant.places[id] && values.some(isTranslated));
  return (
    <Segmented
      className="experiment-choice"
      lang={i18n.language}
      translate={isWorded ? 'yes' : 'no'}
      data-control={experiment.controls.indexOf(control)}
      data-changed={isChanged(control, variant.choices)}
      data-worded={isWorded}
      idPrefix={`control/${id}`}
      label={controlName(control, variant)}
      values={values.map(({ name }) => name)}
      value={variant.choices[id]}
      textOf={(name) => valueText(chosenValue(control, { [id]: name }))}
      onChoose={(name) => onChoose({ [id]: name })}
    />
  );
}

/** A control beside its name, for where it has no line of YAML to sit on. */
export function NamedControl({ control, setup }: Props) {
  const { variant } = setup;
  const name = controlName(control, variant);
  return (
    <div className="experiment-named" data-changed={isChanged(control, variant.choices)}>
      {name === fieldName(control, variant) ? (
        <code aria-hidden>
          <span className="yaml-key">{name}</span>:
        </code>
      ) : (
        (control.sets !== 'key' || control.label) && <span aria-hidden>{name}</span>
      )}
      <ControlButtons control={control} setup={setup} />
    </div>
  );
}
