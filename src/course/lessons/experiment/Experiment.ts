import * as v from 'valibot';
import { background } from '../fields.ts';
import { evidence } from '../lecture/evidence.ts';
import { drawing, scenic } from '../lecture/picture.ts';
import { between } from '../lecture/ranges.ts';
import { PARTS } from '../Lesson.ts';
import { checkNodes } from '../startConfig.ts';
import { EXPERIMENT_TOPICS } from './topics.ts';

// The schema of an experiment file, as `docs/writing-experiments.md` describes it.

const { id, words, scalar, language, text, seconds, step, check, start, list } = PARTS;

/** The most controls, values of a control, options and files, and the most seconds of a run with all its waits. */
export const EXPERIMENT_LIMITS = { controls: 3, values: 5, options: 4, files: 20, seconds: 1800 };

const isObject = (input: unknown): input is object => typeof input === 'object' && input !== null;

const VALUE_MAX = 5000;

/** An alias can make a value contain itself. */
function isShort(value: unknown): boolean {
  try {
    return JSON.stringify(value).length <= VALUE_MAX;
  } catch {
    return false;
  }
}

const variable = v.pipe(
  v.string(),
  v.regex(/^[a-z][a-zA-Z\d]{0,30}$/, 'controlId'),
  v.check((name) => name !== 'value', 'reserved value'),
);
const fileName = v.pipe(v.string(), v.regex(/^[\w.][\w.-]*(?<!\.)(?:\/[\w.-]+(?<!\.))*$/, 'path'));
const path = v.pipe(words, v.maxLength(300, 'expected spec.replicas …'));
const finite = v.pipe(v.number(), v.finite('expected 0, 1, 2.5 …'));

const namedValue = v.pipe(
  v.strictObject({
    /** Identifies the value in `Choices`, conditions and links. It is the button's text unless there is a label. */
    name: v.union([words, finite, v.boolean()]),
    label: v.optional(text),
    /** Replaces the control's heading for this value. */
    heading: v.optional(text),
    /** What is set: any YAML. The default is the name. */
    to: v.optional(v.pipe(v.unknown(), v.check(isShort, `longValue ${VALUE_MAX}`))),
    /** Removes the field. */
    absent: v.optional(v.literal(true)),
    steps: v.optional(list(step)),
  }),
  v.check(
    (one) => ['to', 'absent', 'steps'].filter((key) => key in one).length < 2,
    'oneOf to, absent, steps',
  ),
  v.transform(({ name, ...rest }) => ({
    ...rest,
    name: String(name),
    // Without `to`, `name: 3` must set a number, and not the string "3".
    ...(typeof name !== 'string' && { typedName: name }),
  })),
);
const plainValue = v.pipe(
  v.union([words, finite, v.boolean()]),
  v.transform((to): ControlValue => ({ name: String(to), to })),
);

const common = {
  /** `${{ id }}` stands for the chosen value in files, steps, checks, the picture and texts. */
  id: variable,
  /** Names a control that is not on a line of YAML. */
  label: v.optional(text),
  /** Describes a run beside Before or After: `preStop sleeps ${{ sleep }} s`. */
  heading: v.optional(text),
  values: between(
    v.lazy((input) => (isObject(input) ? namedValue : plainValue)),
    2,
    EXPERIMENT_LIMITS.values,
  ),
  /** The name of the value of Before, if it is not the first. */
  default: v.optional(scalar),
};

/** The field must be written in a file. `file` and `object` (`Service/web`) choose among several. */
const field = { path, file: v.optional(words), object: v.optional(words) };

const control = v.variant('sets', [
  // The value of a field, or its key: `livenessProbe`, or with its value, `{ emptyDir: {} }`.
  v.strictObject({ sets: v.optional(v.picklist(['value', 'key']), 'value'), ...common, ...field }),
  // Each value names a file, whose text becomes that of `file`. The control is shown at `path`.
  v.strictObject({ sets: v.literal('file'), ...common, file: fileName, path: v.optional(path) }),
  // Each value is a description of the image: `start=45s`.
  v.strictObject({ sets: v.literal('image'), ...common, image: words }),
  v.strictObject({
    // `steps` run in place of the step `control: ID`. `variable` only fills in `${{ id }}`.
    sets: v.picklist(['nodes', 'controlPlanes', 'mode', 'services', 'steps', 'variable']),
    ...common,
  }),
]);

const chosenSteps = v.strictObject({ control: words });
const stepOrChosen = v.lazy((input) =>
  isObject(input) && 'control' in input ? chosenSteps : step,
);

/** The measures that need no check. */
export const MEASURE_NAMES = [
  'failedRequests',
  'restarts',
  'timeUntilReady',
  'slowestResponse',
  'podsReached',
  'readyPods',
  'fewestReady',
  'auto',
  'outcome',
] as const;

const fullMeasure = v.pipe(
  v.strictObject({
    of: v.optional(v.picklist(MEASURE_NAMES)),
    /** Its value at the end of the run is the measure. */
    check: v.optional(check),
    /** The name of a result that the picture reports. */
    picture: v.optional(words),
    /** The outcome in the run's heading: `${{ value }} Pods are Pending`. */
    text: v.optional(text),
  }),
  v.check(
    (m) => [m.of, m.check, m.picture].filter(Boolean).length === 1,
    'oneOf of, check, picture',
  ),
);
const namedMeasure = v.pipe(
  v.picklist(MEASURE_NAMES),
  v.transform((of): ExperimentMeasure => ({ of })),
);

function oneOrMore<S extends v.GenericSchema>(item: S) {
  const one = v.pipe(
    item,
    v.transform((only): v.InferOutput<S>[] => [only]),
  );
  return v.lazy((input) => (Array.isArray(input) ? list(item, 1) : one));
}

/** All of its fields must hold. */
const condition = v.pipe(
  v.strictObject({
    /** The next three compare this result of the picture, or else the measure's value. */
    picture: v.optional(words),
    equals: v.optional(scalar),
    atLeast: v.optional(finite),
    atMost: v.optional(finite),
    /** Kinds of notes that the Over time picture has, or does not have. */
    note: v.optional(oneOrMore(words)),
    noNote: v.optional(oneOrMore(words)),
    /** Checks that pass at the end of the run. */
    check: v.optional(oneOrMore(check)),
    /** For each control, the values of which one is chosen. */
    chosen: v.optional(v.record(v.string(), oneOrMore(scalar))),
  }),
  // A sentence that depended only on the controls could contradict its picture.
  v.check((c) => Object.keys(c).some((key) => key !== 'chosen' && key !== 'picture'), 'result'),
);

const sentence = v.strictObject({
  when: condition,
  /** The caption: a bold sentence and a plain one. `${{ value }}` is the measure. */
  text,
  /** Replace the measure's text and colour in the run's heading. */
  outcome: v.optional(text),
  tone: v.optional(v.picklist(['good', 'neutral', 'warning', 'bad'])),
});

const choices = v.pipe(v.record(v.string(), scalar), v.minEntries(1, 'empty'));
const prediction = v.strictObject({
  /** The values of After. Before has the defaults. */
  values: choices,
  /** Says what is changed. */
  lead: v.optional(text),
  text,
  /** The answer is the first whose condition holds in the run. */
  options: between(v.strictObject({ id, text, when: condition }), 2, EXPERIMENT_LIMITS.options),
});
const phrases = v.optional(v.record(language, list(words)), {});
const relatedCase = v.strictObject({
  /** Names it in a link, as `&case=ID`. */
  id: v.optional(id),
  question: text,
  lead: v.optional(text),
  search: phrases,
  /** The values of Before and of After, where they differ from the defaults. */
  before: v.optional(choices),
  values: v.optional(choices),
});
const readings = v.optional(v.record(variable, check), {});
const viewPicture = v.strictObject({ ...drawing, hide: evidence.hide });
const scenePicture = v.strictObject(scenic);

/** The schema of an experiment file. */
export const EXPERIMENT = v.strictObject({
  id,
  question: text,
  language: v.optional(language, 'en'),
  /** Where the Lessons page lists it. A built-in experiment without a topic is only an embed. */
  topic: v.optional(v.picklist(EXPERIMENT_TOPICS)),
  /** Other ways to ask the question, and symptoms, by language. */
  search: phrases,
  /** Related questions. Each opens under its own heading, with its own Before and After. */
  cases: v.optional(list(relatedCase)),
  lead: v.optional(text),
  /** The cluster, and the steps before the action. No file is applied unless a step does so. */
  start: v.optional(
    v.pipe(
      v.strictObject({
        ...v.omit(start, ['pace']).entries,
        steps: v.optional(list(stepOrChosen), []),
      }),
      checkNodes(),
    ),
    {},
  ),
  controls: between(control, 1, EXPERIMENT_LIMITS.controls),
  /** `let` is read before the steps. The picture and the measure begin with the first step. */
  action: v.strictObject({ label: text, let: readings, steps: list(stepOrChosen) }),
  /** How long the run continues after the action's last step. */
  duration: v.optional(seconds, '10s'),
  /** Variables that are read at the end of the run, for the picture and the sentences. */
  let: readings,
  /** `outcome` is the picture's own. */
  measure: v.optional(
    v.lazy((input) => (isObject(input) ? fullMeasure : namedMeasure)),
    'outcome',
  ),
  /** `solution` has the values that differ from the defaults. */
  goal: v.optional(v.strictObject({ text, when: condition, solution: choices })),
  /** The values of After with which a question about a difference opens. */
  compare: v.optional(choices),
  /** The question that a course asks before it shows After. */
  predict: v.optional(prediction),
  /** The step of a lecture that explains the experiment, as `LECTURE/STEP`. */
  background: v.optional(background),
  picture: v.lazy((input) => (isObject(input) && 'scene' in input ? scenePicture : viewPicture)),
  /** The first whose condition holds is shown. */
  sentences: v.optional(list(sentence), []),
  /** How a real cluster can differ, and the page that supports the experiment's statements. */
  real: v.optional(text),
  source: v.optional(v.pipe(v.string(), v.regex(/^https:\/\/\S+$/, 'expected https://…'))),
  /** Commands find them in their working directory. */
  files: v.optional(
    v.pipe(
      v.record(fileName, v.string()),
      v.maxEntries(EXPERIMENT_LIMITS.files, `count 0–${EXPERIMENT_LIMITS.files}`),
    ),
    {},
  ),
});

/** An experiment with its defaults filled in. Durations are seconds. */
export type Experiment = v.InferOutput<typeof EXPERIMENT>;
/** A related question that an experiment also answers. */
export type ExperimentCase = v.InferOutput<typeof relatedCase>;
/** One thing that the user can change. */
export type Control = v.InferOutput<typeof control>;
/** One button of a control. */
export type ControlValue = v.InferOutput<typeof namedValue>;
/** What is reported about each run. */
type ExperimentMeasure = v.InferOutput<typeof fullMeasure>;
/** What a run must show for a goal to be met, a sentence to appear, or an option to be the answer. */
export type Condition = v.InferOutput<typeof condition>;
/** The fields of a lecture's view, or of its scene (`'scene' in picture`). */
export type ExperimentPicture = Experiment['picture'];
/** The names of the chosen values, by the ids of their controls. Other controls have their defaults. */
export type Choices = Readonly<Record<string, string>>;
