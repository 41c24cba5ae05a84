import { isMap } from '../../../engine/go/json/jsonValue.ts';
import { fillKnown } from '../variables.ts';
import { chosenValue, controlVariables, settingOf, settingText } from './choices.ts';
import type { Choices, Control, ControlValue, Experiment } from './Experiment.ts';
import type { Files, WrittenField } from './writtenField.ts';
import { findFields, linesOf, withKey, withoutField, withValue } from './writtenField.ts';

/** The lines of a listing on which a control sits, counted from 1. */
export interface ControlPlace {
  readonly file: string;
  readonly line: number;
  /** The last line of the field's value. */
  readonly endLine: number;
  /** The text of `line` before and after the part that the control's buttons replace. */
  readonly before: string;
  readonly after: string;
  /** The chosen value removes these lines: they are in the listing, but not in the file. */
  readonly isAbsent: boolean;
}

/** An experiment's files with the chosen values. */
export interface VariantFiles {
  /** What is applied. Files that are only the values of a control are left out. */
  readonly files: Files;
  /** What is shown: the same files, but a removed field is still there for its control to sit on. */
  readonly listings: Files;
  /** By the control's id. A control that is on no line has no entry. */
  readonly places: Readonly<Record<string, ControlPlace>>;
}

/** Returns the files of a run as they are written. */
export function chosenFiles({ files, controls }: Experiment, choices: Choices): Files {
  const choosing = controls.filter((control) => control.sets === 'file');
  const offered = choosing.flatMap(({ file, values }) => [file, ...values.map(settingText)]);
  return Object.fromEntries([
    ...choosing.map((each) => [each.file, files[settingText(chosenValue(each, choices))]!]),
    ...Object.entries(files).filter(([name]) => !offered.includes(name)),
  ]) as Files;
}

/** Returns the chosen files with their variables filled in, before any field is changed. */
export function filledFiles(experiment: Experiment, choices: Choices): Files {
  const vars = controlVariables(experiment, choices);
  const entries = Object.entries(chosenFiles(experiment, choices));
  return Object.fromEntries(entries.map(([name, text]) => [name, fillKnown(text, vars)]));
}

function keyAndValue(value: ControlValue): readonly [key: string, value?: unknown] {
  return (isMap(value.to) && Object.entries(value.to)[0]) || [settingText(value)];
}

function changed(
  files: Files,
  controls: readonly Control[],
  change: (field: WrittenField, control: Control) => string,
): Files {
  return controls.reduce((now, control) => {
    const [field] = findFields(now, control);
    return field ? { ...now, [field.file]: change(field, control) } : now;
  }, files);
}

/** Returns an experiment's files with the chosen values, and the lines of its controls. */
export function variantFiles(experiment: Experiment, choices: Choices): VariantFiles {
  const valueOf = (control: Control) => chosenValue(control, choices);
  // A block is set before the fields in it, and renamed after them. Later list items are removed first.
  const outerFirst = experiment.controls
    .filter((control) => control.sets === 'value' || control.sets === 'key')
    .sort((a, b) => pathOf(a).localeCompare(pathOf(b), 'en', { numeric: true }));
  const absent = outerFirst.filter((control) => valueOf(control).absent);
  const present = outerFirst.filter((control) => !absent.includes(control));
  const renaming = present.filter(({ sets }) => sets === 'key').reverse();
  const renamed = (files: Files): Files =>
    changed(files, renaming, (field, control) => withKey(field, keyAndValue(valueOf(control))[0]));
  const set = changed(filledFiles(experiment, choices), present, (field, control) => {
    const chosen = valueOf(control);
    const value = control.sets === 'key' ? keyAndValue(chosen)[1] : settingOf(chosen);
    return value === undefined ? field.text : withValue(field, value);
  });
  const places = experiment.controls.flatMap((control) => {
    const [field] = findFields(set, control);
    if (!field) return [];
    const lines = linesOf(field, control.sets === 'key' ? 'key' : 'value');
    return [
      [control.id, { file: field.file, ...lines, isAbsent: absent.includes(control) }] as const,
    ];
  });
  return {
    files: renamed(changed(set, absent.toReversed(), withoutField)),
    listings: renamed(set),
    places: Object.fromEntries(places),
  };
}

function pathOf(control: Control): string {
  return 'path' in control ? (control.path ?? '') : '';
}
