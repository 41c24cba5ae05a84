import { setTimeout as sleep } from 'node:timers/promises';
import { LATE_S } from '../../../../src/tooling/testing/golden/traces.ts';
import type {
  RecordedNode,
  RecordedStep,
  TraceRecording,
} from '../../../../src/tooling/testing/golden/tracesFormat.ts';
import { lastOf } from '../../../../src/tooling/testing/golden/tracesFormat.ts';
import {
  downNodes,
  lateMachines,
  machineOf,
  showsNamespace,
} from '../../../../src/tooling/testing/golden/tracesStart.ts';
import {
  actionOf,
  hasStandby,
  startSecond,
  timedSteps,
} from '../../../../src/tooling/testing/golden/tracesSteps.ts';
import { RealCluster } from './RealCluster.ts';

/** The file of a case before it is recorded; it needs only `steps`. */
export type ScenarioInput = Partial<TraceRecording>;

/** Seconds that a new scenario without `seconds` goes on after its last step. */
const AFTERMATH_S = 10;

/** Seconds between the preparations and the start of the clock. */
const SETTLE_S = 3;

const IMAGES = [
  'docker.io/library/busybox:1.36',
  'docker.io/library/nginx:1.27',
  'registry.k8s.io/pause:3.10.1',
];
const MASTER = 'node-role.kubernetes.io/control-plane';

function node(name: string, labels: RecordedNode['labels']): RecordedNode {
  const taints = MASTER in labels ? [{ key: MASTER, effect: 'NoSchedule' as const }] : [];
  return { name, labels, taints, allocatable: { cpu: '4', memory: '8Gi' }, images: IMAGES };
}

const NODES = [
  node('control-plane', { [MASTER]: '' }),
  node('worker-1', { 'topology.kubernetes.io/zone': 'zone-a' }),
  node('worker-2', { 'topology.kubernetes.io/zone': 'zone-b' }),
];

/** Fills in what the input of a case leaves out. */
export function completed(name: string, input: ScenarioInput): TraceRecording {
  const r = { name, namespace: name, nodes: NODES, steps: [], timeline: [], events: [], ...input };
  const aftermath = input.timeline ? 0 : AFTERMATH_S;
  return { ...r, seconds: r.seconds ?? Math.ceil(lastOf(r)) + aftermath };
}

/** Waits until a time in milliseconds since the epoch. */
export function sleepUntil(ms: number): Promise<void> {
  return sleep(Math.max(0, ms - Date.now()));
}

/** Returns the seconds from one time in milliseconds to another, with two decimals. */
export function secondsBetween(from: number, to = Date.now()): number {
  return Math.round((to - from) / 10) / 100;
}

/** Plays the steps of a recording on a real cluster, as `TracesWorld` does on a simulated one. */
export class Scenario {
  readonly cluster: RealCluster;
  /** When its clock started, in milliseconds since the epoch. */
  zero = 0;
  readonly #recording: TraceRecording;
  readonly #ending = new AbortController();

  private constructor(cluster: RealCluster, recording: TraceRecording) {
    this.cluster = cluster;
    this.#recording = recording;
  }

  /** Starts the cluster, with what existed before the recording's clock started. */
  static async prepare(r: TraceRecording, work: string): Promise<Scenario> {
    for (const step of r.steps) actionOf(r, step);
    const machines = [...r.nodes, ...lateMachines(r)].map(machineOf);
    const cluster = await RealCluster.start(work, r.namespace, machines);
    await Promise.all(r.nodes.map((n) => cluster.join(n.name)));
    await Promise.all(downNodes(r).map((n) => cluster.lose(n.name)));
    for (const program of ['kcm', 'sched'] as const) {
      if (hasStandby(r, program)) cluster.startStandby(program);
    }
    if (!showsNamespace(r)) await cluster.createNamespace(r.namespace);
    if (r.before) await cluster.server.prepare('kubectl apply -f -', r.before);
    return new Scenario(cluster, r);
  }

  /** Plays to the end and returns the steps with their answers. `named` resolves recorded names. */
  async play(named = (text: string) => text): Promise<readonly RecordedStep[]> {
    const r = this.#recording;
    const earliest = Math.ceil(Date.now() / 1000) + SETTLE_S;
    const second = startSecond(r) ?? earliest % 60;
    this.zero = (earliest + ((60 + second - (earliest % 60)) % 60)) * 1000;
    await sleepUntil(this.zero);
    if (showsNamespace(r)) await this.cluster.createNamespace(r.namespace);
    const steps = timedSteps(r).map(async (step) => {
      await sleepUntil(this.zero + step.t * 1000);
      const t = secondsBetween(this.zero);
      return { ...step, t, ...(await this.#play(step, named)) };
    });
    const end = sleepUntil(this.zero + lastOf(r) * 1000);
    void end.then(() => sleep(LATE_S * 1000)).then(() => this.#ending.abort());
    return (await Promise.all([Promise.all(steps), end]))[0];
  }

  async #play(
    step: RecordedStep,
    named: (text: string) => string,
  ): Promise<Partial<RecordedStep> | void> {
    const { cluster } = this;
    const action = actionOf(this.#recording, step);
    switch (action.do) {
      case 'kubectl':
        return cluster.server.kubectl(named(action.line), {
          stdin: action.stdin,
          signal: this.#ending.signal,
        });
      case 'request':
        return cluster.server.api
          .request({ ...action.request, path: named(action.request.path) })
          .then(
            () => ({ result: 'ok' }),
            (error: Error) => ({ result: error.message }),
          );
      case 'start':
        return cluster.startStandby(action.program);
      case 'stop':
        return cluster.stopLeader(action.program, action.signal);
      case 'stop-node':
        return cluster.stopKubelet(action.node);
      case 'start-node':
        return void cluster.startKubelet(action.node);
      case 'reboot':
        return cluster.reboot(action.node);
      case 'pressure':
        return cluster.press(action.node, action.lacks);
    }
  }
}

/** Returns whether a step names an object. */
export function isMentioned({ steps, before = '' }: TraceRecording, name: string): boolean {
  const inputs = steps.map(
    ({ stdout: _, stderr: __, stdin = '', ...step }) => `${JSON.stringify(step)} ${stdin}`,
  );
  return [before, ...inputs].some((text) => text.split(/[^\w.-]/).includes(name));
}
