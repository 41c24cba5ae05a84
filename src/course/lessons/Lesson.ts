import * as v from 'valibot';
import { DATAPLANES } from '../../engine/api/Dataplane.ts';
import { IPVS_SCHEDULERS } from '../../engine/api/ProxyMode.ts';
import { canonicalQuantity } from '../../engine/api/quantity.ts';
import { JsonPath } from '../../engine/go/jsonpath/jsonPath.ts';
import { goPattern } from '../../engine/go/regexp.ts';
import { kindNamed } from '../../clients/kubectl/resources/resourceTypes.ts';
import { ALL_SCENARIOS } from '../scenarios/scenarios.ts';
import { DOMAIN_IDS } from './domains.ts';
import { compileExpression } from './expression.ts';
import { background, id, language, list, scalar, text, words } from './fields.ts';
import { drawing, scenic } from './lecture/picture.ts';
import { loadAddress } from './load.ts';
import { variablesIn } from './variables.ts';
import { checkNodes } from './startConfig.ts';
import { SUBVIEW_NAMES } from '../../protocol/subviews.ts';

// The schema of a lesson file, as `docs/writing-lessons.md` describes it.
// The message of a validation is the code of a `Problem`, a space, and its detail.

const SECONDS_MAX = 900;
const RATE_MAX = 100;

/** A string that `parse` takes without throwing. */
function parsedBy(parse: (text: string) => unknown) {
  return v.pipe(
    v.string(),
    v.rawCheck(({ dataset, addIssue }) => {
      try {
        if (dataset.typed) parse(dataset.value);
      } catch (error) {
        addIssue({ message: `invalid ${(error as Error).message}` });
      }
    }),
  );
}

function countOf(o: object, keys: readonly string[]): number {
  return keys.filter((key) => key in o).length;
}

const fileName = v.pipe(
  v.string(),
  v.check((name) => v.is(id, name) || /^[a-z0-9-]+(?:\/\w[\w.-]*)+$/.test(name), 'id'),
);
const files = v.record(fileName, v.string());
const example = v.pipe(v.string(), v.trimEnd(), v.nonEmpty('empty'));
const pattern = parsedBy(goPattern);
const target = parsedBy((t) => kindNamed(t.split('/')[0]!));
const quantity = v.pipe(
  scalar,
  v.check((t) => canonicalQuantity(t) !== undefined, 'expected 3, 500m, 512Mi …'),
);
const seconds = v.pipe(
  scalar,
  v.regex(/^\d+[sm]$/, 'duration'),
  v.transform((t) => Number.parseInt(t, 10) * (t.endsWith('m') ? 60 : 1)),
  v.maxValue(SECONDS_MAX, 'duration'),
);
const address = parsedBy((t) => variablesIn(t).length > 0 || loadAddress(t));
const rate = v.pipe(
  v.number(),
  v.check((n) => Number.isInteger(n) && n >= 1 && n <= RATE_MAX, `expected 1 … ${RATE_MAX}`),
);

const fault = v.variant('kind', [
  v.strictObject({
    kind: v.picklist(['stop', 'restart']),
    target: words,
    how: v.exactOptional(v.picklist(['term', 'kill', 'power'])),
  }),
  v.strictObject({ kind: v.picklist(['start', 'heal', 'kill-container']), target: words }),
  v.strictObject({ kind: v.literal('partition'), target: words, from: v.exactOptional(words) }),
  v.strictObject({
    kind: v.literal('link'),
    target: words,
    latencyMs: v.exactOptional(v.number()),
    lossPercent: v.exactOptional(v.number()),
  }),
  v.strictObject({
    kind: v.literal('pressure'),
    target: words,
    resource: v.picklist(['memory', 'ephemeral-storage']),
    available: v.exactOptional(words),
  }),
]);

const ACTIONS = ['run', 'apply', 'fault', 'mode', 'load', 'stopLoad', 'image', 'wait'];
const LOAD_OPTIONS = ['perSecond', 'from', 'keepAlive', 'connections'];
const step = v.pipe(
  v.strictObject({
    run: v.optional(words),
    apply: v.optional(words),
    fault: v.optional(fault),
    mode: v.optional(v.picklist(DATAPLANES)),
    scheduler: v.optional(v.picklist(IPVS_SCHEDULERS)),
    load: v.optional(address),
    perSecond: v.optional(rate),
    from: v.optional(words),
    keepAlive: v.optional(v.boolean()),
    connections: v.optional(rate),
    stopLoad: v.optional(v.literal(true)),
    image: v.optional(words),
    description: v.optional(words),
    wait: v.optional(seconds),
    mayFail: v.optional(v.boolean()),
  }),
  v.check((s) => countOf(s, ACTIONS) === 1, `oneOf ${ACTIONS.join(', ')}`),
  v.check((s) => countOf(s, LOAD_OPTIONS) === 0 || !!s.load, 'missing load'),
  v.check((s) => !s.description || !!s.image, 'missing image'),
  v.check((s) => !s.image || !!s.description, 'missing description'),
  v.check((s) => s.scheduler === undefined || s.mode === 'ipvs', 'missing mode: ipvs'),
);

const SOURCES = ['get', 'ready', 'run', 'request', 'load', 'sent', 'inFiles'];
const check = v.pipe(
  v.strictObject({
    get: v.optional(target),
    ready: v.optional(target),
    namespace: v.optional(words),
    labels: v.optional(v.record(v.string(), scalar)),
    run: v.optional(words),
    request: v.optional(words),
    from: v.optional(words),
    host: v.optional(words),
    load: v.optional(address),
    sent: v.optional(pattern),
    inFiles: v.optional(list(target)),
    response: v.optional(pattern),
    cel: v.optional(parsedBy(compileExpression)),
    jsonpath: v.optional(parsedBy((t) => new JsonPath(t))),
    equals: v.optional(scalar),
    contains: v.optional(scalar),
    matches: v.optional(pattern),
    atLeast: v.optional(quantity),
    atMost: v.optional(quantity),
    percent: v.optional(v.strictObject({ of: v.number(), round: v.picklist(['down', 'up']) })),
    same: v.optional(v.boolean()),
    fails: v.optional(v.boolean()),
    label: v.optional(text),
    found: v.optional(text),
    spoiler: v.optional(v.boolean()),
  }),
  v.check(
    (c) => (countOf(c, SOURCES) || countOf(c, ['cel'])) === 1,
    `oneOf ${SOURCES.join(', ')}, cel`,
  ),
  v.check((c) => countOf(c, ['cel', 'jsonpath', 'fails']) < 2, 'oneOf cel, jsonpath, fails'),
  v.check((c) => !(c.jsonpath ?? c.labels ?? c.namespace) || !!(c.get ?? c.ready), 'missing get'),
  v.check((c) => !(c.from ?? c.host) || !!c.request, 'missing request'),
  v.check((c) => c.response === undefined || c.sent !== undefined, 'missing sent'),
);

const question = v.strictObject({
  text,
  observe: check,
  options: list(v.strictObject({ value: scalar, text: v.optional(text) }), 2),
});

/** These steps run on copies of the task's start and end, before the picture is read from each. */
const trial = { do: v.optional(list(step)) };
const viewResult = v.strictObject({ ...drawing, ...trial });
const sceneResult = v.strictObject({ ...scenic, ...trial });
const result = v.lazy((input) =>
  typeof input === 'object' && input && 'scene' in input ? sceneResult : viewResult,
);

const button = v.pipe(
  v.strictObject({
    label: text,
    request: words,
    method: v.optional(v.picklist(['GET', 'POST', 'PUT', 'PATCH', 'DELETE']), 'GET'),
    body: v.optional(text),
    responses: v.optional(
      v.record(v.pipe(v.string(), v.regex(/^[2-5]\d\d$/, 'expected 200, 404 …')), text),
      {},
    ),
  }),
  v.check((b) => b.body === undefined || b.method !== 'GET', 'missing method'),
);

const task = v.strictObject({
  id,
  text,
  example: v.optional(example),
  fullExample: v.optional(example),
  files: v.optional(files),
  exam: v.optional(v.boolean(), false),
  let: v.optional(v.record(v.string(), check), {}),
  open: v.optional(words),
  line: v.optional(
    v.pipe(
      v.number(),
      v.check((n) => Number.isSafeInteger(n) && n > 0, 'expected 1, 2, 3 …'),
    ),
  ),
  select: v.optional(words),
  view: v.optional(v.picklist(['cluster', 'application', 'traffic', 'race'])),
  leg: v.optional(v.picklist(['name', 'service', 'network'])),
  inside: v.optional(words),
  show: v.optional(v.picklist(SUBVIEW_NAMES)),
  subject: v.optional(words),
  namespace: v.optional(words),
  visit: v.optional(words),
  buttons: v.optional(list(button)),
  causes: v.optional(v.picklist(['shown', 'hidden'])),
  remedies: v.optional(v.picklist(['shown', 'hidden'])),
  panel: v.optional(
    v.picklist([
      'history',
      'timeline',
      'terminal',
      'browser',
      'controlplane',
      'traffic',
      'rules',
      'sequence',
      'access',
    ]),
  ),
  question: v.optional(question),
  hints: v.optional(list(text), []),
  warnings: v.optional(list(v.strictObject({ when: check, text })), []),
  check: list(check, 1),
  for: v.optional(seconds, '0s'),
  within: v.optional(seconds, '60s'),
  writes: v.optional(files),
  solution: v.optional(list(step), []),
  // Files that were copied from the built-in lessons of earlier releases have it. It is ignored.
  wrong: v.optional(list(step)),
  after: v.optional(text),
  result: v.optional(result),
});

const start = v.strictObject({
  cluster: v.optional(
    v.picklist(ALL_SCENARIOS.filter((s) => !s.preset).map((s) => s.id)),
    'lesson',
  ),
  nodes: v.optional(v.unknown()),
  seed: v.optional(
    v.pipe(
      v.number(),
      v.check((n) => Number.isSafeInteger(n) && n >= 0, 'expected 0, 1, 2 …'),
    ),
    1,
  ),
  pace: v.optional(v.picklist(['story', 1, 10]), 1),
  steps: v.optional(list(step), []),
});

const lessonStart = v.strictObject({ ...start.entries, check: v.optional(list(check)) });

/** The parts of the schema that lectures and experiments share. */
export const PARTS = { id, words, scalar, language, text, seconds, step, check, start, list };

/** The schema of a lesson file. */
export const LESSON = v.strictObject({
  id,
  title: text,
  language: v.optional(language, 'en'),
  minutes: v.optional(v.number()),
  domains: v.optional(list(v.picklist(DOMAIN_IDS)), []),
  about: v.optional(text),
  background: v.optional(background),
  causes: v.optional(v.picklist(['shown', 'hidden']), 'shown'),
  captions: v.optional(v.picklist(['steps', 'state']), 'steps'),
  project: v.optional(id),
  start: v.optional(v.pipe(lessonStart, checkNodes()), {}),
  tasks: list(task, 1),
  files: v.optional(files, {}),
});

/** The schema of a `course.yaml`, which lists the lesson files beside it. */
export const COURSE = v.strictObject({
  id,
  title: text,
  about: v.optional(text),
  lessons: list(v.pipe(v.string(), v.regex(/^\w[\w.-]*\.(ya?ml|md)$/, 'fileName')), 1),
});

/** A lesson with its defaults filled in. Durations are seconds. */
export type Lesson = v.InferOutput<typeof LESSON>;
/** One task of a lesson. */
export type Task = v.InferOutput<typeof task>;
/** An action on the cluster. */
export type Step = v.InferOutput<typeof step>;
/** A value that is read from the cluster, and what is expected of it. */
export type Check = v.InferOutput<typeof check>;
/** One text, or its translations by language. */
export type Text = v.InferOutput<typeof text>;
/** A course with its lessons read. */
export type Course = Omit<v.InferOutput<typeof COURSE>, 'lessons'> & {
  readonly lessons: readonly Lesson[];
};
