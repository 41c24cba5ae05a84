// Writes a comparison as an experiment file. What runs on copies and what is saved differ only in their origin.
import { stringify } from 'yaml';
import { templateOf } from '../../../../../engine/api/helpers/podTemplate.ts';
import { EXPERIMENT_LIMITS } from '../../../../../course/lessons/experiment/Experiment.ts';
import type { Step } from '../../../../../course/lessons/Lesson.ts';
import { parseKey } from '../../../../../protocol/keys.ts';
import { RESTARTABLE } from '../subjects.ts';
import type { CompareAction } from './actions.ts';
import { ACTION_LABELS, replicasOf } from './actions.ts';
import { manifestText } from './clusterObjects.ts';
import type { Edit } from './Edit.ts';
import { steadyLoad } from './steadyLoad.ts';
import { timingOf } from './timing.ts';
import { versionControl } from './versionControl.ts';

/** A step as a file has it. */
export type WrittenStep = Omit<Step, 'wait'> & { readonly wait?: string };

/** How to get a cluster that has everything but the file's workloads. */
export interface Origin {
  readonly start: {
    readonly cluster?: string;
    readonly nodes?: unknown;
    readonly steps: readonly WrittenStep[];
  };
  readonly files: Readonly<Record<string, string>>;
}

/** The most files that an origin can have, beside the two versions and the client. */
export const ORIGIN_FILES_MAX = EXPERIMENT_LIMITS.files - 3;

/** The Pods that scaling up adds to the larger version. */
const ADDED_REPLICAS = 2;

/** A start has no short gaps that only many requests would find. */
const START_PER_SECOND = 4;

/** Returns the name of the compared file. The other files are in folders, so no name can collide. */
function fileOf({ fileName }: Edit): string {
  return /(?:^|\/)(\w[\w.-]*\.ya?ml)$/.exec(fileName)?.[1] ?? 'manifest.yaml';
}

function targetOf({ subject }: Edit): string {
  const { kind, namespace, name } = parseKey(subject);
  return `${kind.toLowerCase()}/${name} -n ${namespace}`;
}

/** Returns the check that reads a field of one of the workload's Pods, preferably one that has a node. */
function podField({ subject, applied, edited }: Edit, field: string): object {
  const { kind, namespace, name } = parseKey(subject);
  if (kind === 'Pod') return { get: `pod/${name}`, namespace, jsonpath: `{.${field}}` };
  const [before = {}, after = {}] = [applied, edited].map(
    (version) => templateOf(version.get(subject)!)?.metadata?.labels,
  );
  const labels = Object.fromEntries(
    Object.entries(before).filter(([key, value]) => after[key] === value),
  );
  const own = `items.filter(p, has(p.metadata.generateName) && p.metadata.generateName.startsWith('${name}-'))`;
  return {
    get: 'pods',
    namespace,
    labels,
    cel: `(${own}.filter(p, has(p.spec.nodeName)) + ${own})[0].${field}`,
  };
}

function actionOf(edit: Edit, action: CompareAction): { let?: object; steps: WrittenStep[] } {
  const { subject, applied, edited } = edit;
  if (action === 'start') return { steps: [{ apply: fileOf(edit) }] };
  if (action === 'deploy') return { steps: [{ run: `kubectl rollout restart ${targetOf(edit)}` }] };
  if (action === 'scale') {
    const replicas = Math.max(replicasOf(applied.get(subject)!), replicasOf(edited.get(subject)!));
    return {
      steps: [{ run: `kubectl scale ${targetOf(edit)} --replicas=${replicas + ADDED_REPLICAS}` }],
    };
  }
  if (action === 'delete')
    return {
      let: { pod: podField(edit, 'metadata.name') },
      steps: [
        { run: `kubectl delete pod \${{ pod }} -n ${parseKey(subject).namespace} --wait=false` },
      ],
    };
  return {
    let: { node: podField(edit, 'spec.nodeName') },
    steps: [{ fault: { kind: 'stop', target: '${{ node }}', how: 'power' } }],
  };
}

/** Returns the steps that create a version and wait for it. It may never become ready. */
function settlingSteps(edit: Edit, { patience, rest }: ReturnType<typeof timingOf>): WrittenStep[] {
  const { kind } = parseKey(edit.subject);
  const waiting = RESTARTABLE.has(kind)
    ? 'rollout status'
    : kind === 'Pod' && 'wait --for=condition=Ready';
  const run = waiting && `kubectl ${waiting} ${targetOf(edit)} --timeout=${patience}s`;
  const seconds = kind === 'Job' ? 3 : run ? rest : patience;
  return [
    { apply: fileOf(edit) },
    ...(run ? [{ run, mayFail: true }] : []),
    { wait: `${seconds}s` },
  ];
}

function loadParts(edit: Edit, action: CompareAction, seconds: number) {
  const load = steadyLoad(edit, seconds);
  if (!load) return undefined;
  const { host, ports, client } = load;
  const perSecond = Math.min(load.perSecond, action === 'start' ? START_PER_SECOND : Infinity);
  const port = ports.length > 1 ? '${{ servicePort }}' : ports[0];
  return {
    files: { 'setup/client.yaml': manifestText(client.objects) },
    first: [
      { apply: 'setup/client.yaml' },
      {
        run: `kubectl wait --for=condition=Ready pod/${client.name} -n ${client.namespace} --timeout=60s`,
      },
    ],
    sending: {
      load: `http://${host}:${port}`,
      from: `${client.namespace}/${client.name}`,
      perSecond,
    },
    controls:
      ports.length > 1
        ? [{ id: 'servicePort', sets: 'variable', label: 'port', values: ports }]
        : [],
    compare: { servicePort: ports[1] },
  };
}

/** Returns the experiment that gives an action to the applied and to the edited version of a file. */
export function experimentText(
  edit: Edit,
  action: CompareAction,
  origin: Origin,
  comment = '',
): string {
  const { kind, name } = parseKey(edit.subject);
  const timing = timingOf(edit, action);
  const load = loadParts(edit, action, timing.duration);
  const acting = actionOf(edit, action);
  const settling = action === 'start' ? [] : settlingSteps(edit, timing);
  // A new Service must have its DNS name before the first request, or the failed lookup would be cached.
  if (load && action === 'start') acting.steps.push({ wait: '1s' }, load.sending);
  else if (load) settling.push(load.sending, { wait: '1s' });
  const versions = versionControl(edit, fileOf(edit));
  const experiment = {
    id: `compare-${name.replaceAll('.', '-')}`.slice(0, 63),
    question: {
      en: `What does this edit change for ${name}?`,
      ko: `이렇게 수정하면 ${name}에서 무엇이 달라질까요?`,
    },
    start: {
      ...origin.start,
      steps: [...origin.start.steps, ...(load?.first ?? []), ...settling],
    },
    controls: [versions.control, ...(load?.controls ?? [])],
    compare: { ...versions.compare, ...load?.compare },
    action: { label: ACTION_LABELS[action], ...acting },
    duration: `${timing.duration}s`,
    // A Job's Pods are meant to end, so their readiness says nothing.
    measure: kind.endsWith('Job') ? 'outcome' : 'auto',
    picture: { show: 'time', subject: edit.subject },
    files: {
      ...versions.files,
      ...load?.files,
      ...origin.files,
    },
  };
  const head = comment && `${comment.replace(/^/gm, '# ')}\n`;
  return head + stringify(experiment, { lineWidth: 0, aliasDuplicateObjects: false });
}
