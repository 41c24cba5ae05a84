import * as v from 'valibot';
import { SCENE_NAMES } from '../../protocol/sceneNames.ts';
import { PARTS } from '../Lesson.ts';
import { checkNodes } from '../startConfig.ts';

// The schema of a lecture file, as `docs/lectures.md` describes it.

const { id, words, scalar, language, text, seconds, step: action, check, start, list } = PARTS;

/** The programs that the map draws. */
const PROGRAMS = [
  'etcd',
  'kube-apiserver',
  'kube-scheduler',
  'kube-controller-manager',
  'kubelet',
  'kube-proxy',
  'containerd',
] as const;
const ADD_ONS = ['coredns', 'cni', 'ingress'] as const;

/** The kinds that the view `objects` draws. */
export const DRAWN_KINDS = [
  'Deployment',
  'ReplicaSet',
  'StatefulSet',
  'DaemonSet',
  'CronJob',
  'Job',
  'Pod',
  'Service',
  'PersistentVolumeClaim',
  'Namespace',
] as const;

const part = v.picklist([...PROGRAMS, ...ADD_ONS]);
const lit = v.picklist([...PROGRAMS, ...ADD_ONS, 'control-plane', 'workers', ...DRAWN_KINDS]);
const hop = v.picklist([
  'request',
  'check',
  'store',
  'append',
  'commit',
  'answer',
  'watch',
  'create',
  'bind',
  'assign',
  'pull',
  'start',
  'running',
  'event',
  'stop',
  'exit',
  'relay',
  'fault',
]);

function between<S extends v.GenericSchema>(item: S, least: number, most: number) {
  const message = `count ${least}–${most}`;
  return v.pipe(v.array(item), v.minLength(least, message), v.maxLength(most, message));
}

function whole(least: number, most: number) {
  const isWithin = (n: number): boolean => Number.isInteger(n) && n >= least && n <= most;
  return v.pipe(v.number(), v.check(isWithin, `expected ${least} … ${most}`));
}

const common = {
  id,
  text,
  takes: v.optional(seconds, '1m'),
  notes: v.optional(text),
  ask: v.optional(text),
};

const acting = {
  let: v.optional(v.record(v.string(), check), {}),
  do: v.optional(list(action), []),
  until: v.optional(check),
  within: v.optional(seconds, '60s'),
};

const drawing = {
  view: v.optional(
    v.picklist([
      'cluster',
      'terminal',
      'objects',
      'service',
      'profiles',
      'requests',
      'picks',
      'members',
      'application',
      'controlplane',
      'race',
    ]),
    'cluster',
  ),
  parts: v.optional(list(part)),
  light: v.optional(list(lit), []),
  file: v.optional(words),
  lines: v.optional(list(whole(1, 9999)), []),
  remarks: v.optional(v.record(v.string(), text), {}),
  services: v.optional(whole(1, 30_000)),
  members: v.optional(between(whole(1, 6), 1, 6), [3, 4]),
};

const pictured = { ...common, ...acting, ...drawing };

const MEASURES = ['working', 'receivers', 'survives', 'retries'];
const measure = v.pipe(
  v.strictObject({
    working: v.optional(v.picklist(PROGRAMS)),
    receivers: v.optional(v.picklist(PROGRAMS)),
    survives: v.optional(whole(1, 6)),
    retries: v.optional(words),
  }),
  v.check((m) => Object.keys(m).length === 1, `oneOf ${MEASURES.join(', ')}`),
);

const step = v.variant('kind', [
  v.strictObject({ kind: v.literal('title'), ...common, about: v.optional(text) }),
  v.strictObject({ kind: v.picklist(['tour', 'lab']), ...pictured, hop: v.optional(hop) }),
  v.strictObject({ kind: v.literal('file'), ...pictured, file: words }),
  v.strictObject({
    kind: v.literal('question'),
    ...pictured,
    options: between(v.strictObject({ value: scalar, text: v.optional(text) }), 2, 3),
    observe: v.optional(check),
    measure: v.optional(measure),
    hop: v.optional(hop),
    after: v.optional(text),
  }),
  v.strictObject({
    kind: v.literal('do'),
    ...pictured,
    do: list(action, 1),
    hops: v.optional(list(v.strictObject({ hop, text: v.optional(text) }))),
    after: v.optional(text),
  }),
  v.strictObject({
    kind: v.literal('scene'),
    ...common,
    ...acting,
    scene: v.picklist(SCENE_NAMES),
    beats: v.optional(list(words, 1)),
  }),
  v.strictObject({
    kind: v.literal('recap'),
    ...common,
    points: between(text, 1, 6),
    link: v.optional(v.pipe(v.string(), v.regex(/^[?#]\S+$/, 'expected ?lesson=…'))),
  }),
]);

const chapter = v.strictObject({
  title: text,
  start: v.optional(v.pipe(v.omit(start, ['pace']), checkNodes()), {}),
  parts: v.optional(list(part), [...PROGRAMS]),
  steps: list(step, 1),
});

/** The schema of a lecture file. */
export const LECTURE = v.strictObject({
  id,
  title: text,
  language: v.optional(language, 'en'),
  about: v.optional(text),
  chapters: between(chapter, 1, 12),
  files: v.optional(v.record(id, v.string()), {}),
});

/** A lecture with its defaults filled in. Durations are seconds. */
export type Lecture = v.InferOutput<typeof LECTURE>;
/** Steps that run on one cluster. */
export type Chapter = v.InferOutput<typeof chapter>;
/** One step of a lecture. */
export type LectureStep = v.InferOutput<typeof step>;
/** A step that draws a view. */
export type PicturedStep = Extract<LectureStep, { view: string }>;
/** A step of one kind. */
export type StepOf<K extends LectureStep['kind']> = Extract<LectureStep, { kind: K }>;
/** The name by which a step chooses a hop. */
export type HopName = v.InferOutput<typeof hop>;
/** A fact of the engine that answers a question. */
export type Measure = v.InferOutput<typeof measure>;
