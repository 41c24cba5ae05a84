import { chosenValue } from '../../../course/lessons/experiment/choices.ts';
import type {
  Choices,
  Control,
  ControlValue,
  Experiment,
} from '../../../course/lessons/experiment/Experiment.ts';
import type { Variant } from '../../../course/lessons/experiment/variantOf.ts';
import type { Text } from '../../../course/lessons/Lesson.ts';
import { fillKnown } from '../../../course/lessons/variables.ts';
import { plainText } from '../../../protocol/markup.ts';
import { lineParts } from '../../../clients/kubectl/manifest/lineParts.ts';
import { plainTitle } from '../../base/kit/plainTitle.ts';
import { translate } from '../../base/kit/translate.ts';
import { withParents } from './excerptOf.ts';

/** A field with a shorter name, such as `cpu`, needs that of its parent too. */
const TELLING_LENGTH = 10;

/** Returns a text in the page's language, with its variables filled in and without markup. */
export function plainWords(text: Text, { vars }: Pick<Variant, 'vars'>): string {
  return plainText(fillKnown(plainTitle(text), vars));
}

/** Returns the text of a value's button. */
export function valueText({ label, name }: ControlValue): string {
  return label === undefined ? name : plainTitle(label);
}

/** Returns whether a control has another value than its default. */
export function isChanged(control: Control, choices: Choices): boolean {
  return chosenValue(control, choices) !== chosenValue(control, {});
}

/** Returns the end of the path of a control's field, such as `limits.cpu`, or '' if it has none. */
export function fieldName({ id, sets }: Control, { places, listings }: Variant): string {
  const place = places[id];
  if (!place || sets === 'key') return '';
  const parents = withParents(listings[place.file]!, place.line)
    .slice(0, -1)
    .map(({ text }) => lineParts(text))
    .filter(({ rest }) => rest.trim() === ':');
  const own = [...place.before.matchAll(/([\w./-]+):(?=\s*(?:[{[]|$))/g)].map((match) => match[1]!);
  const keys = [...parents.map(({ key }) => key), ...own];
  const isTelling = keys.at(-2) === 'containers' || (keys.at(-1)?.length ?? 0) >= TELLING_LENGTH;
  return keys.slice(isTelling ? -1 : -2).join('.');
}

/** Returns the name of a control: its label, its field, or what it sets. */
export function controlName(control: Control, variant: Variant): string {
  if (control.label) return plainWords(control.label, variant);
  const field = fieldName(control, variant);
  if (field) return field;
  switch (control.sets) {
    case 'image':
      return control.image;
    case 'file':
      return control.file;
    case 'value':
    case 'key':
    case 'variable':
      return control.id;
    default:
      return translate(`experiment:sets.${control.sets}`);
  }
}

/** Returns the control that the question is about. */
export function mainControl({ controls, compare, goal }: Experiment): Control {
  const decisive = compare ?? goal?.solution ?? {};
  return controls.find(({ id }) => Object.hasOwn(decisive, id)) ?? controls[0]!;
}

/** Describes a run by the values of these controls. */
export function runSetting(controls: readonly Control[], variant: Variant): string {
  const parts = controls.map((control) => {
    const value = chosenValue(control, variant.choices);
    const heading = value.heading ?? control.heading;
    if (heading) return plainWords(heading, variant);
    const isNamed =
      control.sets === 'steps' ? control.label : !['key', 'file', 'mode'].includes(control.sets);
    return isNamed ? `${controlName(control, variant)}: ${valueText(value)}` : valueText(value);
  });
  return parts.join(', ');
}
