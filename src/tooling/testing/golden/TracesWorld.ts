import { Cluster } from '../../../engine/Cluster.ts';
import type { MachineConfig } from '../../../engine/api/ClusterConfig.ts';
import type { Actor } from '../../../engine/sim/Actor.ts';
import type { SimEvent } from '../../../engine/sim/SimEvent.ts';
import type { ApiCall } from '../../../engine/api/Request.ts';
import { SECOND } from '../../../engine/sim/time.ts';
import type { RecordedNode, RecordedStep, TraceRecording } from './tracesFormat.ts';
import type { Fault } from '../../../engine/api/ClusterCommand.ts';
import { splitLine } from '../../../clients/kubectl/cli/splitLine.ts';
import type { KubeRequest } from '../../../engine/kubectl/KubeRequest.ts';
import { kubectl } from '../../../clients/kubectl/kubectl.ts';
import type { Runnable } from '../../../clients/library/Driver.ts';
import { Driver } from '../../../clients/library/Driver.ts';
import { RECORDED, withOwnNames } from './tracesNames.ts';
import { downNodes, lateMachines, machineOf, showsNamespace } from './tracesStart.ts';
import type { Elected } from './tracesSteps.ts';
import { actionOf, hasStandby, startSecond } from './tracesSteps.ts';
import { TracesRecorder } from './TracesRecorder.ts';

/** The usage that the recorded runtime reported for every container. */
const RECORDED_USAGE = {
  idleCores: 0,
  idleBytes: 8 << 20,
  neededBytes: 0,
  startUs: 0,
  requestUs: 0,
  growth: 0,
  isCostKnown: false,
  threads: 1,
};

/**
 * The recorded kubelets have eviction thresholds, but reserve nothing for them. Ours cannot have one
 * without the other, so only a machine that comes under pressure has both.
 */
function withThresholds(machine: MachineConfig, { steps }: TraceRecording): MachineConfig {
  const { evictionHard: _, ...usual } = machine;
  return steps.some((s) => s.pressure?.startsWith(`${machine.name} `)) ? usual : machine;
}

function isControlPlane(m: MachineConfig): boolean {
  return m.labels['node-role.kubernetes.io/control-plane'] !== undefined;
}

/** Returns whether a Pod belongs to a DaemonSet, so that its node is not random. */
function isDaemon(pod: unknown): boolean {
  const { metadata } = pod as { metadata?: { ownerReferences?: readonly { kind: string }[] } };
  return metadata?.ownerReferences?.some((r) => r.kind === 'DaemonSet') ?? false;
}

/** A candidate in a leader election. */
type Candidate = Actor & { readonly elector: { readonly leading: boolean } };

/** A machine of ours only: recordings have both candidates on one. */
export const SECOND_NAME = 'control-plane-2';

/** Whether a recording has more candidates than one for a lease. */
function needsSecond(r: TraceRecording): boolean {
  return r.steps.some((s) => (s.start ?? s.stop) !== undefined);
}

function secondControlPlane(r: TraceRecording): RecordedNode {
  return { ...r.nodes[0]!, name: SECOND_NAME };
}

/** Plays a recording on a simulated cluster, with the product's own kubectl. */
export class TracesWorld {
  readonly cluster: Cluster;
  readonly recorder: TracesRecorder;
  readonly #recording: TraceRecording;
  readonly #places = new Map<string, string[]>();
  /** The finished steps, each with its error. */
  readonly outcomes = new Map<RecordedStep, string | undefined>();
  readonly #driver: Driver<Runnable>;
  readonly #closing = new AbortController();
  /** The first exception in a step of the engine. */
  fault: string | undefined;
  #zero = 0;

  constructor(recording: TraceRecording, seed: number) {
    this.#recording = recording;
    const late = lateMachines(recording);
    const second = needsSecond(recording) ? [secondControlPlane(recording)] : [];
    const machines = [...recording.nodes, ...late, ...second]
      .map(machineOf)
      .map((m) => withThresholds(m, recording));
    const controlPlanes = machines.filter(isControlPlane);
    const workers = machines.filter((m) => !isControlPlane(m));
    this.cluster = new Cluster({ seed, controlPlanes, workers });
    this.recorder = new TracesRecorder(this.cluster, (e) => this.#place(e));
    this.#learnPlaces();
    for (const { containerd } of this.cluster.runtimes) {
      containerd.cgroups.profileOf = () => RECORDED_USAGE;
      // The recorded runtime had fixed times; how much its machine spread them varied.
      containerd.spreadUs *= (seed - 1) % 3;
      // It had no network to remove.
      containerd.teardownUs = 5000;
    }
    this.cluster.boot(late.map((n) => n.name));
    if (second.length > 0) this.#standAlone();
    this.#driver = new Driver<Runnable>({
      cluster: this.cluster,
      command: (command) => this.cluster.command(command),
      idleUntil: (until) => this.cluster.sim.idleUntil(until),
      step: (until) => this.#step(until),
    });
  }

  #step(until: number): boolean {
    const { sim } = this.cluster;
    const stepped = sim.step(until);
    this.recorder.drain();
    for (const { event, error } of sim.faults.splice(0)) {
      this.fault ??= `${event.what}: ${error instanceof Error ? error.stack : String(error)}`;
    }
    return stepped;
  }

  /** Node choice is not compared: a Pod is bound to the node that the recording gave it. */
  #learnPlaces(): void {
    const daemons = new Set<string>();
    for (const c of this.#recording.timeline) {
      if (c.kind === 'Pod' && c.object && isDaemon(c.object)) daemons.add(c.name);
      if (daemons.has(c.name)) continue;
      const node = c.diff?.['spec.nodeName']?.[1];
      if (c.kind !== 'Pod' || typeof node !== 'string') continue;
      const name = RECORDED.text(c.name);
      this.#places.set(name, [...(this.#places.get(name) ?? []), node]);
    }
  }

  #place(e: SimEvent): SimEvent {
    const call = e.data as ApiCall;
    const { request } = call;
    if (request.method !== 'POST' || !request.path.endsWith('/binding')) return e;
    const name = request.path.split('/').at(-2)!;
    const node = this.#places.get(this.recorder.timeline.canon.text(name))?.shift();
    if (node === undefined) return e;
    const body = request.body as { target?: object };
    const moved = { ...body, target: { ...body.target, name: node } };
    return { ...e, data: { ...call, request: { ...request, body: moved } } };
  }

  /** Creates what existed before the recording's clock started, and returns that moment. */
  async prepare(offsetUs = 0): Promise<number> {
    const { namespace, before } = this.#recording;
    const down = downNodes(this.#recording);
    const shown = showsNamespace(this.#recording);
    if (!shown) await this.#kubectl(`kubectl create namespace ${namespace}`);
    if (before) await this.#kubectl('kubectl apply -f -', before);
    for (const n of down) this.#stop(`${n.name}/kubelet`);
    const earliest = Math.ceil(this.cluster.sim.now / SECOND) + (down.length > 0 ? 70 : 3);
    const second = startSecond(this.#recording) ?? earliest % 60;
    this.#zero = (earliest + ((60 + second - (earliest % 60)) % 60)) * SECOND + offsetUs;
    await this.runTo(0);
    this.recorder.begin();
    if (shown) await this.#kubectl(`kubectl create namespace ${namespace}`);
    return this.#zero;
  }

  /** The second control plane is there for its two candidates, which start later. */
  #standAlone(): void {
    const { cluster } = this;
    cluster.sim.runUntil(cluster.sim.now + 5 * SECOND);
    this.#stop(`${SECOND_NAME}/kubelet`);
    cluster.kubectl.ask({ method: 'DELETE', path: `/api/v1/nodes/${SECOND_NAME}` });
    for (const [program, c] of this.#candidates) {
      if (hasStandby(this.#recording, program)) continue;
      for (const a of c) if (!a.elector.leading) cluster.sim.stop(a, 'kill');
    }
  }

  /** The candidates by their names in recordings. */
  get #candidates() {
    const { controllerManagers, schedulers } = this.cluster;
    return new Map<Elected, readonly Candidate[]>([
      ['kcm', controllerManagers],
      ['sched', schedulers],
    ]);
  }

  #stop(process: string): void {
    this.cluster.sim.stop(this.cluster.sim.find(process)!, 'kill');
  }

  /** Objects whose names differ only in random parts correspond by the order of their creation. */
  #withOwnNames(text: string): string {
    const { changes, canon } = this.recorder.timeline;
    return withOwnNames(text, (name) => {
      const pattern = RECORDED.text(name);
      const index = this.#recording.timeline
        .filter((c) => c.type === 'ADDED' && RECORDED.text(c.name) === pattern)
        .findIndex((c) => c.name === name);
      return changes.filter((c) => c.type === 'ADDED' && canon.text(c.name) === pattern)[index]
        ?.name;
    });
  }

  /** Runs a command line. Throws when it fails. */
  async #kubectl(line: string, stdin = ''): Promise<void> {
    const { namespace } = this.#recording;
    let errors = '';
    const code = await kubectl(splitLine(this.#withOwnNames(line)).slice(1), {
      transport: this.#driver,
      out: () => undefined,
      err: (text) => void (errors += text),
      stdin,
      signal: this.#closing.signal,
      config: {
        context: 'replay',
        cluster: 'replay',
        user: 'admin',
        server: 'https://replay',
        namespace,
      },
    });
    if (code !== 0) throw new Error(errors);
  }

  /** Runs the cluster to a time of the recording's clock. */
  runTo(t: number): Promise<void> {
    return this.#driver.sleep(
      Math.max(0, this.#zero + Math.round(t * SECOND) - this.cluster.sim.now),
    );
  }

  /** Starts a step at its time. A command that waits continues beside later steps. */
  async play(step: RecordedStep): Promise<void> {
    await this.runTo(step.t);
    this.#play(step).then(
      () => this.outcomes.set(step, undefined),
      (error: unknown) => this.outcomes.set(step, String(error)),
    );
  }

  /** Ends the commands that still wait. */
  close(): void {
    this.#closing.abort();
  }

  async #play(step: RecordedStep): Promise<void> {
    const { sim } = this.cluster;
    const action = actionOf(this.#recording, step);
    switch (action.do) {
      case 'kubectl':
        return this.#kubectl(action.line, action.stdin);
      case 'request':
        return this.#request(action.request);
      case 'start':
        return this.#candidates.get(action.program)!.forEach((a) => sim.start(a));
      case 'stop': {
        const leader = this.#candidates.get(action.program)!.find((a) => a.elector.leading);
        return leader && sim.stop(leader, action.signal);
      }
      case 'stop-node':
        return this.#stop(`${action.node}/kubelet`);
      case 'start-node':
        return this.#fault({ kind: 'start', target: action.node });
      case 'reboot':
        return this.#reboot(action.node);
      case 'pressure':
        return this.#press(action.node, action.lacks);
    }
  }

  async #request(request: KubeRequest): Promise<void> {
    const path = this.#withOwnNames(request.path);
    const { code, body } = await this.#driver.request({ ...request, path });
    if (code < 200 || code > 299) throw new Error(JSON.stringify(body));
  }

  #fault(fault: Fault): void {
    this.cluster.command({ do: 'fault', fault });
  }

  /** The recorded runtime kills all containers and stops all sandboxes; the kubelet is unaffected. */
  #reboot(node: string): void {
    const runtime = this.cluster.runtimes.find((r) => r.machine === node)!;
    const client = this.cluster.sim.find(`${node}/kubelet`)!.id;
    for (const podUid of runtime.containerd.state.pods.keys()) {
      const request = { call: 'stopPodSandbox', podUid } as const;
      runtime.after(0, 'containerd.cri', {
        request,
        client,
        then: 'kubelet.removed',
        data: undefined,
      });
    }
  }

  /** Recordings leave 40 Mi of memory, or 6 Gi of disk. */
  #press(target: string, what: string): void {
    const press = (resource: 'memory' | 'ephemeral-storage', available: string | false): void =>
      this.#fault({ kind: 'pressure', target, resource, ...(available && { available }) });
    press('memory', what.includes('memory') && '40Mi');
    press('ephemeral-storage', what.includes('disk') && '6Gi');
  }
}
