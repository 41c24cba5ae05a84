import type { Stored } from '../../../worker/read/ObjectSource.ts';
import { ago, condition, event, object } from './objects.ts';

/** The field of a Pod's spec in a workload. */
export const SPEC = 'spec.template.spec';

/** The field of a workload's first container. */
export const CONTAINER = `${SPEC}.containers[0]`;

/** How a workload differs from the Deployment `web` with one ready Pod of nginx. */
export interface Shape {
  readonly kind?: string;
  /** `NAME` or `NAMESPACE/NAME`. */
  readonly name?: string;
  /** The default is `app=NAME`. */
  readonly labels?: object;
  readonly annotations?: object;
  /** More fields of the first container, which is named `app`. */
  readonly container?: object;
  /** The containers after it. */
  readonly others?: readonly { readonly name: string; readonly [field: string]: unknown }[];
  /** More fields of the Pods' spec. */
  readonly spec?: object;
  /** Merge patches for the workload, and for its current ReplicaSet or Job. */
  readonly patch?: object;
  readonly maker?: object;
  /** A merge patch for each Pod: `web-0`, `web-1`, and of the previous revision `web-old-0`. */
  readonly pods?: readonly object[];
  readonly oldPods?: readonly object[];
}

const RUNNING = { ready: true, started: true, state: { running: { startedAt: ago(3000) } } };

const ownedBy = ({ kind, metadata }: Stored) => ({
  metadata: {
    ownerReferences: [{ kind, name: metadata?.name, uid: metadata?.uid, controller: true }],
  },
});

/** Returns a workload with its ReplicaSets or its Job, and with its Pods. */
export function workload(shape: Shape = {}): readonly Stored[] {
  const { kind = 'Deployment', name = 'web', pods = [{}], oldPods = [], patch = {} } = shape;
  const { labels = { app: name.split('/').at(-1) }, annotations = {}, others = [] } = shape;
  const containers = [{ name: 'app', image: 'nginx', ...shape.container }, ...others];
  const template = { metadata: { labels, annotations }, spec: { containers, ...shape.spec } };
  const containerStatuses = containers.map((container) => ({ name: container.name, ...RUNNING }));
  const podIP = name === 'web' ? '10.244.0.1' : '10.244.0.2';
  const running = [
    template,
    { spec: { nodeName: 'node-1' }, status: { phase: 'Running', podIP, containerStatuses } },
    condition('Ready', 'True'),
  ];
  if (kind === 'Pod') return [object(kind, name, ...running, ...pods, patch)];
  const spec =
    kind === 'CronJob'
      ? { jobTemplate: { spec: { template } } }
      : { replicas: pods.length, selector: { matchLabels: labels }, template };
  const status = kind === 'StatefulSet' ? { updateRevision: 'new' } : {};
  const top = object(kind, name, { spec, status }, patch);
  const revision = (hash: string, prefix: string, patches: readonly object[], own: object) => {
    const makerKind = { Deployment: 'ReplicaSet', CronJob: 'Job' }[kind];
    const hashKey = kind === 'Deployment' ? 'pod-template-hash' : 'controller-revision-hash';
    const hashed = { metadata: { labels: { [hashKey]: hash } } };
    const maker = makerKind ? object(makerKind, `${name}-${hash}`, ownedBy(top), hashed, own) : top;
    const made = patches.map((pod, i) =>
      object('Pod', `${prefix}-${i}`, ...running, ownedBy(maker), hashed, pod),
    );
    return [maker, ...made];
  };
  return [
    top,
    ...revision('new', name, pods, { spec: { template }, ...shape.maker }),
    ...(oldPods.length > 0
      ? revision('old', `${name}-old`, oldPods, { spec: { template: {} } })
      : []),
  ];
}

/** Returns the patch for a Pod with a container that is not ready, by default `app`. */
export function unready(status: object = {}, list = 'containerStatuses') {
  const statuses = [{ name: 'app', ...RUNNING, ready: false, ...status }];
  return { status: { ...condition('Ready', 'False').status, [list]: statuses } };
}

/** Returns the patch for a Pod whose container waits. */
export const waiting = (reason: string, message?: string, status: object = {}) =>
  unready({ state: { waiting: { reason, message } }, ...status });

/** Returns the state of a container that has ended after a minute. */
export const terminated = (exitCode: number, reason = 'Error', message?: string) => ({
  terminated: { exitCode, reason, message, startedAt: ago(70), finishedAt: ago(10) },
});

/** Returns the status of a container that waits for its next restart. */
export const backingOff = (lastState: object, restartCount = 2) => ({
  state: { waiting: { reason: 'CrashLoopBackOff' } },
  lastState,
  restartCount,
});

/** Returns the patch for a Pod that has failed, with the last state of its container. */
export const failed = (state: object, status: object = {}) => ({
  status: { ...unready({ state }).status, phase: 'Failed', ...status },
});

/** Returns an Event about the container `app` of a Pod. */
export const containerEvent = (reason: string, message: string, pod = 'web-0'): Stored =>
  event(`Pod/${pod}`, reason, message, { involvedObject: { fieldPath: 'spec.containers{app}' } });

/** Returns the Event that a Pod needs a program which is not simulated. */
export const notModelled = (pod?: string): Stored =>
  containerEvent('NotModelled', 'not modelled: gcc', pod);
