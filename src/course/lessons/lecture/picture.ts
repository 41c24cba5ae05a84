import * as v from 'valibot';
import { SCENE_NAMES } from '../../../protocol/sceneNames.ts';
import { list, scalar, text, words } from '../fields.ts';
import { between, whole } from './ranges.ts';
import { SUBVIEW_NAMES } from '../../../protocol/subviews.ts';
import { CLOSE_UP_FORM, POD_LANES } from '../../../protocol/timeSettings.ts';
import { RULES_TABS } from '../../../protocol/rulesTabs.ts';
import { SERVICES_MAX } from '../../../protocol/servicesMax.ts';

// The fields that choose a step's picture, as `docs/writing-lectures.md` describes them.

/** The programs that the map draws. */
export const PROGRAMS = [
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

/** A program or an add-on. */
export const part = v.picklist([...PROGRAMS, ...ADD_ONS]);

/** What `light` accepts besides nodes, zones and the keys of objects. */
export const LIT_NAMES: readonly string[] = [
  ...PROGRAMS,
  ...ADD_ONS,
  'control-plane',
  'workers',
  ...DRAWN_KINDS,
];

const services = v.optional(whole(1, SERVICES_MAX));
const objectKey = v.pipe(words, v.regex(/^.+\/.+$/, 'expected Pod/default/web, Node/worker-1 …'));
const select = v.optional(objectKey);

const port = whole(1, 65_535);

/** The choices inside a view that a URL does not have, but a slide keeps. */
const choices = v.partial(
  v.strictObject({
    /** The figures of Load or Race are expanded. Only those of Load fit on a slide. */
    figures: v.boolean(),
    /** The key of the small card that the diagram shows at full size. */
    card: objectKey,
    /** The station of the Network leg whose readout is open. */
    station: words,
    /** Access lists the cluster's components too. */
    components: v.boolean(),
    /** The index of the case that a cell of Connectivity explains. */
    case: whole(0, 999),
    /** The callers that an opened Service shows on a narrow screen, and its running port-forwards. */
    way: v.picklist(['service', 'entrance', 'forward']),
    forwards: list(v.strictObject({ pod: words, localPort: port, podPort: port })),
    /** The node, tab, filter and connection of Rules. */
    node: words,
    tab: v.picklist(RULES_TABS),
    search: v.string(),
    connection: words,
    /** The event that the storage picture imagines, and the claim or path that it puts first. */
    whatIf: v.picklist(['container', 'pod', 'node', 'claim']),
    path: words,
  }),
);

export type ViewChoices = v.InferOutput<typeof choices>;

/** The fields of a step that draws a view. */
export const drawing = {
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
      'path',
      'load',
      'rules',
    ]),
    'cluster',
  ),
  parts: v.optional(list(part)),
  light: v.optional(list(v.union([v.picklist(LIT_NAMES), words])), []),
  file: v.optional(words),
  lines: v.optional(list(whole(1, 9999)), []),
  remarks: v.optional(v.record(v.string(), text), {}),
  services,
  select,
  focus: v.optional(v.array(objectKey)),
  choices: v.optional(choices),
  whole: v.optional(v.boolean()),
  backend: v.optional(v.picklist(['iptables-legacy', 'iptables-nft'])),
  client: v.optional(words),
  namespace: v.optional(words),
  details: v.optional(v.boolean()),
  system: v.optional(v.boolean()),
  inside: v.optional(v.pipe(words, v.regex(/^Pod\/[^/]+\/[^/]+$/, 'expected Pod/default/web'))),
  show: v.optional(v.picklist(['workers', ...SUBVIEW_NAMES])),
  subject: v.optional(words),
  cell: v.optional(v.strictObject({ from: words, to: words })),
  access: v.optional(
    v.strictObject({
      verb: words,
      resource: words,
      namespace: v.optional(v.string(), 'default'),
      name: v.optional(v.string(), ''),
    }),
  ),
  row: v.optional(words),
  lane: v.optional(v.picklist(POD_LANES)),
  closeup: v.optional(v.pipe(words, v.regex(CLOSE_UP_FORM, 'expected 1.5~3, none …'))),
  since: v.optional(whole(1, Number.MAX_SAFE_INTEGER)),
  table: v.optional(v.boolean()),
  stop: v.optional(whole(1, 999)),
  members: v.optional(between(whole(1, 6), 1, 6), [3, 4]),
};

/** The fields of a step that draws a scene. */
export const scenic = {
  scene: v.picklist(SCENE_NAMES),
  beats: v.optional(list(words, 1)),
  beat: v.optional(words),
  ago: v.optional(
    v.pipe(
      scalar,
      v.regex(/^\d{1,7}(?:\.\d+)?s$/, 'expected 12s, 0.25s …'),
      v.transform(Number.parseFloat),
    ),
  ),
  select,
  services,
  choices: v.optional(choices),
  later: v.optional(v.boolean()),
  tally: v.optional(whole(1, 1_000_000)),
};

type Written<Fields extends v.ObjectEntries> = v.InferInput<v.ObjectSchema<Fields, undefined>>;

/** The picture of a step, as it is written in a file. */
export type PictureFields =
  | ({ readonly kind: 'tour' } & Written<typeof drawing>)
  | ({ readonly kind: 'scene' } & Written<typeof scenic>);
