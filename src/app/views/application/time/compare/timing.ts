// Estimates how long a comparison has to run. Both runs get the same time, so that their counts compare.
import type { Pod } from '../../../../../engine/api/core/pod/fields.ts';
import { templateOf } from '../../../../../engine/api/helpers/podTemplate.ts';
import type { KubeObject } from '../../../../../engine/api/meta/ObjectMeta.ts';
import { valueAt } from '../../../../../clients/kubectl/apply/editManifest.ts';
import type { CompareAction } from './actions.ts';
import { replicasOf } from './actions.ts';
import { containersOf, podsOf } from './clusterObjects.ts';
import type { Edit } from './Edit.ts';

const SECONDS = {
  /** For a Pod to be scheduled and started, and for the picture after the last change. */
  start: 4,
  tail: 5,
  /** To see restarts with their back-off, a Job's end, or the effect of an edit that shows only later. */
  troubled: 240,
  slowEffect: 90,
  /** For a start that depends on more than the workload: a database, a volume, or an image that is not there yet. */
  dependent: 30,
  /** A container that ends this soon shows its restarts early. */
  shortRun: 5,
  /** For a silent node to become NotReady, and the default toleration of that. */
  silence: 60,
  toleration: 300,
  most: 600,
};

/** A Deployment replaces a quarter of its Pods at a time, by default. */
const WAVES_MAX = 4;

/** An edit of these can end a container long after it has become ready. */
const SLOW_FIELDS =
  /^(?:livenessProbe|startupProbe|resources|command|args|annotations|terminationGracePeriodSeconds)$/;

/** Returns the longest of the times that follow a word in a text: `sleep 5`, `start=2m`. */
function secondsAfter(word: 'sleep' | 'start' | 'after' | 'fail', value: unknown): number {
  const times = [
    ...JSON.stringify(value ?? '').matchAll(/\b([a-z]+)(?:=| |",")(\d+(?:\.\d+)?)(ms|m)?/g),
  ];
  return Math.max(
    0,
    ...times
      .filter(([, name, , unit]) => name === word && unit !== 'ms')
      .map(([, , count, unit]) => Number(count) * (unit ? 60 : 1)),
  );
}

const readyCondition = ({ status }: Pod) =>
  status?.conditions?.find((each) => each.type === 'Ready' && each.status === 'True');

const isTroubled = (pod: Pod): boolean =>
  !readyCondition(pod) || !!pod.status?.containerStatuses?.some(({ restartCount }) => restartCount);

/** Returns whether a Pod's containers have not started at all, or have ended at once. */
function failsAtOnce({ status }: Pod): boolean {
  const all = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])];
  return all.every(({ state, lastState }) => {
    const { startedAt, finishedAt, reason } = state?.terminated ?? lastState?.terminated ?? {};
    if (!startedAt || !finishedAt || reason === 'StartError') return !state?.running;
    return Date.parse(finishedAt) - Date.parse(startedAt) < SECONDS.shortRun * 1000;
  });
}

function timesOf(workload: KubeObject, { described }: Edit) {
  const { metadata, spec } = templateOf(workload)!;
  const containers = containersOf(workload);
  const descriptions = JSON.stringify([
    metadata?.annotations,
    described.filter(({ image }) => containers.some((container) => container.image === image)),
  ]);
  const probing = containers
    .flatMap(({ readinessProbe, startupProbe }) => [readinessProbe, startupProbe])
    .map((probe) => (probe ? (probe.initialDelaySeconds ?? 0) + (probe.periodSeconds ?? 10) : 0));
  // A script that sleeps for longer than a run lasts is idle, not starting.
  const scripted = containers.map(({ command, args }) => secondsAfter('sleep', [command, args]));
  const listening =
    secondsAfter('start', descriptions) +
    Math.max(0, ...scripted.filter((each) => each < SECONDS.troubled));
  const hooks = containers.map(
    ({ lifecycle }) =>
      lifecycle?.preStop?.sleep?.seconds ?? secondsAfter('sleep', lifecycle?.preStop),
  );
  const mayIgnoreSignal =
    descriptions.includes('stop=ignore') || !!spec?.containers?.some(({ command }) => command);
  const tolerated = spec?.tolerations?.find(({ key }) => key === 'node.kubernetes.io/unreachable');
  return {
    listening,
    start:
      SECONDS.start +
      listening +
      Math.max(0, ...probing) +
      Number(valueAt(workload, ['spec', 'minReadySeconds']) ?? 0),
    stop: mayIgnoreSignal ? (spec?.terminationGracePeriodSeconds ?? 30) : Math.max(0, ...hooks),
    eviction: SECONDS.silence + (tolerated?.tolerationSeconds ?? SECONDS.toleration),
    failure: descriptions.includes('grow=')
      ? SECONDS.troubled
      : 2 * Math.max(secondsAfter('after', descriptions), secondsAfter('fail', descriptions)),
  };
}

function lengthOf(workload: KubeObject, edit: Edit, action: CompareAction): number {
  const { start, stop, eviction, failure } = timesOf(workload, edit);
  const { kind } = workload;
  const pods =
    kind === 'DaemonSet' ? podsOf(edit.inventory, edit.subject).length : replicasOf(workload);
  const isOrdered = kind === 'StatefulSet';
  const waves = valueAt(workload, ['spec', 'strategy']) ? pods : Math.min(pods, WAVES_MAX);
  const lengths = {
    start: isOrdered ? pods * start : start,
    deploy: kind === 'Deployment' ? waves * start + stop : pods * (start + stop),
    scale: isOrdered ? pods * start + start : start,
    delete: start + stop,
    powerOff: eviction + start,
  };
  return Math.max(lengths[action], failure) + SECONDS.tail;
}

/** Returns the most seconds to wait for a version's Pods, the wait after that, and the length of the run. */
export function timingOf(edit: Edit, action: CompareAction) {
  const { subject, applied, edited, changes, inventory } = edit;
  const workloads = [applied.get(subject)!, edited.get(subject)!];
  const longest = (of: (workload: KubeObject) => number, least: number): number =>
    Math.ceil(Math.min(SECONDS.most, Math.max(least, ...workloads.map(of))));
  const pods = podsOf(inventory, subject).filter(({ metadata }) => !metadata?.deletionTimestamp);
  const hasSlowEffect = changes.some(
    ({ object, path }) =>
      object.startsWith('HorizontalPodAutoscaler/') ||
      path.some((step) => SLOW_FIELDS.test(`${step}`)),
  );
  const isBatch = /^(?:Cron)?Job\//.test(subject);
  const isDown = !isBatch && pods.every(isTroubled);
  const isLong = subject.startsWith('CronJob/') || (isDown && !pods.every(failsAtOnce));
  // The file's other workloads are recreated too, and this one may need them.
  const others = [...applied, ...edited].flatMap(([key, object]) =>
    key !== subject && templateOf(object) ? timesOf(object, edit).start : [],
  );
  const dependent = isDown || others.length > 0 ? SECONDS.dependent + Math.max(0, ...others) : 0;
  const least = isLong ? SECONDS.troubled : hasSlowEffect || isBatch ? SECONDS.slowEffect : 0;
  return {
    patience: longest((workload) => lengthOf(workload, edit, 'start'), SECONDS.slowEffect),
    // Without a readiness probe, a Pod is ready before its server listens.
    rest: longest(
      (workload) => Math.min(SECONDS.troubled, timesOf(workload, edit).listening),
      Math.max(SECONDS.tail, dependent),
    ),
    duration: longest(
      (workload) => lengthOf(workload, edit, action),
      Math.max(least, action === 'start' ? dependent : 0),
    ),
  };
}
