import { parseDescription } from '../../../engine/api/core/pod/imageDescription.ts';
import { NodeError, orNodeError } from '../../../engine/api/nodes/NodeError.ts';
import { DATAPLANES } from '../../../engine/api/Dataplane.ts';
import { isMap } from '../../../engine/go/json/jsonValue.ts';
import { SERVICES_MAX } from '../../../protocol/servicesMax.ts';
import type { Path } from '../readDocument.ts';
import { startConfig } from '../startConfig.ts';
import { variablesIn } from '../variables.ts';
import { settingOf, settingText } from './choices.ts';
import type { Control, ControlValue, Experiment } from './Experiment.ts';
import type { Mistake } from './Mistake.ts';
import { unlessAmong } from './Mistake.ts';

const CONTROL_PLANES_MAX = 7;

/** The kinds of controls that can leave their setting out. */
const OPTIONAL: ReadonlySet<Control['sets']> = new Set(['value', 'key', 'image', 'steps']);

/** Returns the first word of an image's description that is not valid. */
export function descriptionMistakes(text: string, path: Path): readonly Mistake[] {
  const parsed = variablesIn(text).length > 0 ? {} : parseDescription(text);
  return 'invalid' in parsed ? [[path, 'invalid', parsed.invalid]] : [];
}

function unlessCount(text: string, most: number, path: Path): readonly Mistake[] {
  return /^[1-9]\d*$/.test(text) && Number(text) <= most ? [] : [[path, 'expected', `1 … ${most}`]];
}

function keyMistakes(value: ControlValue, path: Path): readonly Mistake[] {
  const keys = isMap(value.to) ? Object.keys(value.to) : [settingText(value)];
  const isKey = keys.length === 1 && /^\w[\w./-]*$/.test(keys[0]!);
  return isKey ? [] : [[path, 'expected', 'readinessProbe, { emptyDir: {} } …']];
}

function valueMistakes(
  { start, files }: Experiment,
  { sets }: Control,
  value: ControlValue,
  path: Path,
): readonly Mistake[] {
  const text = settingText(value);
  if (value.absent) return OPTIONAL.has(sets) ? [] : [[[...path, 'absent'], 'unknown', 'absent']];
  if (sets === 'steps') return value.to === undefined ? [] : [[path, 'missing', 'steps']];
  if (value.steps) return [[[...path, 'steps'], 'missing', 'sets: steps']];
  if (sets === 'key') return keyMistakes(value, path);
  if (sets === 'file') return Object.hasOwn(files, text) ? [] : [[path, 'noFile', text]];
  if (sets === 'image') return descriptionMistakes(text, path);
  if (sets === 'mode') return unlessAmong(text, DATAPLANES, path);
  if (sets === 'services') return unlessCount(text, SERVICES_MAX, path);
  if (sets === 'controlPlanes') return unlessCount(text, CONTROL_PLANES_MAX, path);
  const config =
    sets === 'nodes' && orNodeError(() => startConfig({ ...start, nodes: settingOf(value) }));
  return config instanceof NodeError
    ? [[[...path, 'to', ...config.path], 'invalid', config.message]]
    : [];
}

/** Returns what a control sets, if no other control may set it too. */
function targetOf(control: Control): string | undefined {
  const { sets } = control;
  if (sets === 'image' || sets === 'steps' || sets === 'variable') return undefined;
  if (sets === 'file') return `file: ${control.file}`;
  if (sets !== 'value' && sets !== 'key') return `sets: ${sets}`;
  return [`sets: ${sets}`, control.file, control.object, control.path].filter(Boolean).join(', ');
}

/** Finds repeated controls, and values that their control cannot set. */
export function* controlMistakes(experiment: Experiment): Generator<Mistake> {
  for (const [index, control] of experiment.controls.entries()) {
    const path = ['controls', index];
    const earlier = experiment.controls.slice(0, index);
    const target = targetOf(control);
    if (earlier.some(({ id }) => id === control.id)) yield [[...path, 'id'], 'twice', control.id];
    if (target && earlier.map(targetOf).includes(target)) yield [path, 'repeated', target];
    const names = control.values.map(({ name }) => name);
    yield* unlessAmong(control.default ?? names[0]!, names, [...path, 'default']);
    for (const [at, value] of control.values.entries()) {
      if (names.indexOf(value.name) < at) yield [[...path, 'values', at], 'repeated', value.name];
      yield* valueMistakes(experiment, control, value, [...path, 'values', at]);
    }
  }
}
