// Which Pods have a row, which share one, and which fold into a count.
import type { TimePod, TimeRecording } from '../../../../../../protocol/overTime.ts';
import { rolledBackAt } from '../../../../../../protocol/rolledBackAt.ts';
import { podNameEnd } from '../../../../../../protocol/podName.ts';
import { groupedBy } from '../../../../../../engine/sim/groupedBy.ts';
import type { TimeInput } from '../TimePictureProps.ts';
import { kindInKey, nameInKey, podText, say } from '../words.ts';
import { endOfPod, isJobPod, lifeMoments, lifeStretches } from './life.ts';
import type { Row } from './Row.ts';

/** How many Pods have a row each, and how many keep theirs when the others fold. */
const limitsOf = ({ isCompared }: TimeInput) =>
  isCompared ? { rows: 4, kept: 2 } : { rows: 8, kept: 3 };

const groupBy = (pods: readonly TimePod[], groupOf: (pod: TimePod) => string): TimePod[][] => [
  ...groupedBy(pods, groupOf).values(),
];

const isOnNode = (recording: TimeRecording): boolean => kindInKey(recording.subject) === 'Node';
const isElsewhere = (recording: TimeRecording, pod: TimePod): boolean =>
  isOnNode(recording) && pod.node !== nameInKey(recording.subject);

function ageOf(recording: TimeRecording, pod: TimePod): string {
  if (isJobPod(pod)) return '';
  if (rolledBackAt(recording, pod.workload) !== undefined) {
    if (!pod.isOld) return say('role.restored');
    const undone = recording.pods.findLast(
      (other) => other.workload === pod.workload && other.isOld,
    );
    if (pod.revision === undone?.revision) return say('role.undone');
  }
  if (pod.isOld) return say('role.old');
  const isNew = recording.pods.some(
    (other) =>
      other.workload === pod.workload &&
      (other.isOld || (other.createdAt < recording.zero && pod.createdAt > recording.zero)),
  );
  return isNew ? say('role.new') : '';
}

/** A Pod is passed over once another has got this many requests in its place. */
const PASSED_OVER = 20;

function isPassedOver({ pods }: TimeRecording, { requests, rules, workload }: TimePod): boolean {
  const listed = rules.at(-1);
  if (requests.total > 0 || !listed || listed.until !== undefined) return false;
  return pods.some(
    (other) =>
      other.workload === workload && (other.requests.at.at(-PASSED_OVER) ?? 0) > listed.from,
  );
}

/** Returns the row of one Pod, or of several that follow each other. */
export function podRow(
  recording: TimeRecording,
  pods: readonly TimePod[],
  isDetailed = false,
): Row {
  const first = pods[0]!;
  const hasOneName = pods.every(({ key }) => key === first.key);
  const end = isOnNode(recording) ? '' : podNameEnd(first.name, nameInKey(first.workload));
  const isOnShownNode =
    !isOnNode(recording) && recording.nodes.some(({ name }) => name === first.node);
  const owners = new Set(pods.map(({ owner }) => owner));
  return {
    id: first.uid,
    names: hasOneName
      ? [podText(first), ...(end ? [end] : [])]
      : [say('pods', { count: pods.length })],
    role:
      pods.length > 1
        ? ''
        : isOnShownNode
          ? say('role.on', { node: first.node })
          : ageOf(recording, first),
    pods,
    stretches: pods.flatMap((pod) =>
      lifeStretches({ pod, isDetailed, isPassedOver: isPassedOver(recording, pod) }),
    ),
    moments: pods.flatMap((pod) => lifeMoments({ pod })),
    ribbon: pods.flatMap(({ rules }) => rules),
    requests: pods.map(({ requests }) => requests),
    arrows: (recording.schedule?.ticks ?? []).flatMap(({ job }) =>
      job && owners.has(job.key) ? { source: 'schedule', at: job.at } : [],
    ),
  };
}

function foldedRow(recording: TimeRecording, pods: readonly TimePod[]): Row {
  const changes: [at: number, ready: number, existing: number][] = [];
  for (const pod of pods) {
    const end = Math.min(endOfPod(pod), pod.deletedAt ?? Infinity);
    changes.push([pod.createdAt, 0, 1], [end, 0, -1]);
    for (const { from, until = end } of pod.ready)
      if (from < end) changes.push([from, 1, 0], [Math.min(until, end), -1, 0]);
  }
  const steps = changes.filter((change) => change[0] < Infinity).sort((a, b) => a[0] - b[0]);
  const sums = (column: 1 | 2): number[] => {
    let sum = 0;
    return steps.map((step) => (sum += step[column]));
  };
  const first = pods[0]!;
  const role = isOnNode(recording) ? nameInKey(first.workload) : ageOf(recording, first);
  return {
    id: `folded ${first.uid}`,
    names: [say('pods', { count: pods.length })],
    role: pods.every((pod) => revisionOf(pod) === revisionOf(first)) ? role : '',
    pods,
    requests: pods.map(({ requests }) => requests),
    ribbon: pods.flatMap(({ rules }) => rules),
    curve: {
      look: 'count',
      holds: 'after',
      at: steps.map((step) => step[0]),
      values: sums(1),
      wanted: sums(2),
      levels: [],
      describePeak: (value) => say('curve.ready', { value }),
    },
  };
}

/** Returns a word that is the same for Pods that failed in the same way, or '' for a healthy Pod. */
function failureOf(pod: TimePod): string {
  if (pod.disruption) return pod.disruption.reason;
  for (const { runs } of pod.containers) {
    const exit = runs.find(
      (run) => run.exit?.code && run.until! < (pod.deletedAt ?? Infinity),
    )?.exit;
    if (exit) return `${exit.reason} ${exit.code}`;
  }
  if (pod.requests.failed > 0) return 'requests';
  return pod.status.find(({ value }) => value.includes('Err'))?.value ?? '';
}

/** Returns a key that is the same for the Pods of one revision of a workload. */
export const revisionOf = (pod: TimePod): string =>
  `${pod.workload} ${isJobPod(pod) || pod.revision}`;

/** Returns the Pod that has lanes. */
export function selectedPod({
  recording: { pods },
  explanation,
  choice,
}: TimeInput): TimePod | undefined {
  return (
    pods.find(({ uid }) => uid === choice.pod) ??
    pods.find(({ uid }) => uid === explanation.selected) ??
    pods[0]
  );
}

function fold(input: TimeInput): Row[] {
  const { recording, explanation, choice } = input;
  const { pods } = recording;
  const failed = groupBy(pods, failureOf).filter(([first]) => failureOf(first!) !== '');
  const cited = [explanation.closeUp?.pod, ...explanation.notes.map(({ anchor }) => anchor.pod)];
  const distinct = failed.map(
    (group) => (group.find(({ uid }) => cited.includes(uid)) ?? group[0]!).uid,
  );
  const kept = [
    // A folded row has no lanes, so those that the user has asked for would disappear.
    choice.lanes?.length ? selectedPod(input)?.uid : choice.pod,
    ...(input.unfolded ??
      [...new Set([...distinct, ...cited])].filter(Boolean).slice(0, limitsOf(input).kept)),
  ];
  const groupOf = (pod: TimePod) =>
    `${input.isMerged || revisionOf(pod)} ${isElsewhere(recording, pod)}`;
  const groups = groupBy(
    pods.filter(({ uid }) => !kept.includes(uid)),
    groupOf,
  );
  const rows = groups.map((group) => (group.length > 1 ? foldedRow : podRow)(recording, group));
  const top = Math.max(...rows.map(({ curve }) => Math.max(0, ...(curve?.wanted ?? []))));
  const folded = rows.map((row) => (row.curve ? { ...row, curve: { ...row.curve, top } } : row));
  const single = pods
    .filter(({ uid }) => kept.includes(uid))
    .map((pod) => podRow(recording, [pod]));
  if (!input.isCompared) return [...folded, ...single];
  // Both runs go from old to new, whichever Pods they single out.
  const order = pods.map(groupOf);
  const place = (row: Row) => order.indexOf(groupOf(row.pods[0]!));
  return [...single, ...folded].sort((a, b) => place(a) - place(b));
}

/** More Pods in one row would be too narrow to tell apart. */
const SHARING_MAX = 60;

/** Puts each Job Pod into the first row whose last Pod has finished. */
function shareRows(groups: readonly TimePod[][]): TimePod[][] {
  const rows: TimePod[][] = [];
  for (const group of groups) {
    const pod = group[0]!;
    const free =
      isJobPod(pod) &&
      rows.find(
        (row) => row[0]!.workload === pod.workload && endOfPod(row.at(-1)!) <= pod.createdAt,
      );
    if (free) free.push(...group);
    else rows.push([...group]);
  }
  return rows;
}

/** Returns the row of the next Pod that a StatefulSet has yet to create. */
function missingRow({ subject, replicas, pods }: TimeRecording): Row[] {
  if (kindInKey(subject) !== 'StatefulSet' || pods.length === 0) return [];
  const ordinals = new Set(pods.map(({ name }) => Number(name.split('-').at(-1))));
  const wanted = replicas.at(-1);
  if (!wanted || wanted.value <= ordinals.size) return [];
  const names = [`${nameInKey(subject)}-${Math.max(...ordinals) + 1}`];
  return [
    {
      id: 'missing',
      names,
      pods: [],
      stretches: [
        { look: 'blank', labels: [say('line.missing')], from: wanted.at, until: Infinity },
      ],
    },
  ];
}

/** Returns the rows of all Pods in the order of their creation, and a node's own Pods first. */
export function podRows(input: TimeInput): Row[] {
  const { recording } = input;
  const named = groupBy(recording.pods, (pod) => `${pod.key} ${isElsewhere(recording, pod)}`);
  const most = limitsOf(input).rows;
  const groups = named.length > most && named.length <= SHARING_MAX ? shareRows(named) : named;
  const rows =
    groups.length > most || input.unfolded
      ? fold(input)
      : groups.map((group) => podRow(recording, group));
  const others = rows.filter((row) => isElsewhere(recording, row.pods[0]!));
  return [
    ...rows.filter((row) => !others.includes(row)),
    ...others.map((row, index) => (index === 0 ? { ...row, heading: say('otherNodes') } : row)),
    ...missingRow(recording),
  ];
}
