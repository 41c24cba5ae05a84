import type { Variables } from '../variables.ts';
import type { Choices, Control, ControlValue, Experiment } from './Experiment.ts';

/** Returns a control's chosen value. An unknown name, as in an old link, gives the default. */
export function chosenValue(control: Control, choices: Choices): ControlValue {
  const named = (name: string | undefined) => control.values.find((value) => value.name === name);
  return named(choices[control.id]) ?? named(control.default) ?? control.values[0]!;
}

/** Returns a valid choice for every control, in their order. Without `choices`, these are the defaults. */
export function allChoices({ controls }: Experiment, choices: Choices = {}): Choices {
  return Object.fromEntries(controls.map((each) => [each.id, chosenValue(each, choices).name]));
}

/** Returns what a value sets. */
export function settingOf({ name, typedName, to = typedName ?? name }: ControlValue): unknown {
  return to;
}

/** Returns a value's setting as text, or its name if it is a block. */
export function settingText(value: ControlValue): string {
  const setting = settingOf(value);
  return typeof setting === 'object' ? value.name : `${setting as string | number}`;
}

/** Returns what `${{ id }}` stands for. For a choice of files, it is the name of the value. */
export function controlVariables({ controls }: Experiment, choices: Choices): Variables {
  return Object.fromEntries(
    controls.map((control) => {
      const value = chosenValue(control, choices);
      return [control.id, control.sets === 'file' ? value.name : settingText(value)];
    }),
  );
}
