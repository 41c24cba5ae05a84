import type { ClusterCommand } from '../../../engine/api/ClusterCommand.ts';
import { uidOnNode } from '../../../engine/api/core/pod/mirror.ts';
import type { Cluster } from '../../../engine/Cluster.ts';
import { parseKey } from '../../../protocol/keys.ts';
import type { Change } from '../../read/ObjectSource.ts';
import { worksiteOf } from '../../rows/podWait.ts';
import { storedObjects } from '../../simulated/EtcdSource.ts';
import { newestMember } from '../../simulated/newestMember.ts';
import { scalingDecisions } from '../load/usageAnswers.ts';
import { isDisconnected } from '../../simulated/isDisconnected.ts';
import { ActionObserver } from './observe/ActionObserver.ts';
import { MachineObserver } from './observe/MachineObserver.ts';
import { RequestObserver } from './observe/RequestObserver.ts';
import { SAMPLING_US, UsageObserver } from './observe/UsageObserver.ts';
import type { PodLog } from './record/PodLog.ts';
import { setSpan } from './record/series.ts';
import { Subject } from './record/Subject.ts';
import { initialChanges, TimeLog } from './record/TimeLog.ts';
import type { WindowOptions } from './record/TimeWindow.ts';

/** The steps that change a node's rules or maps. */
const WRITING_STEPS = new Set(['proxier.written', 'mapWriter.written', 'proxyReplacement.clear']);

/**
 * Runs a copy of a cluster step by step, and records what happens to the Pods of a workload or a
 * node. It only reads, so the copy takes the same course as the original.
 */
export class TimeRecorder {
  readonly #cluster: Cluster;
  readonly log: TimeLog;
  readonly #usage: UsageObserver;
  readonly #actions: ActionObserver;
  readonly #machines = new Map<string, MachineObserver>();
  readonly #readObjects: () => void;
  #revision = -1;
  #lifecycle = -1;
  #sampleAt: number;

  constructor(cluster: Cluster, key: string, options: WindowOptions = {}) {
    const { sim, fabric } = cluster;
    const subject = new Subject(storedObjects(cluster), key);
    this.#cluster = cluster;
    this.log = new TimeLog(subject, sim.now, options, cluster);
    this.#usage = new UsageObserver(this.log.pods);
    this.#actions = new ActionObserver(this.log);
    this.#sampleAt = sim.now - (sim.now % SAMPLING_US) + SAMPLING_US;
    this.log.pods.readRuns = (pod) => this.#readRuns(pod);
    for (const change of initialChanges(subject)) this.log.take(change);
    let hasBegun = false;
    this.#readObjects = subject.objects.source.follow((change) => hasBegun && this.#take(change));
    this.#readObjects();
    hasBegun = true;
    this.#readMachines();
    fabric.listeners.push(new RequestObserver(cluster, this.log, () => this.#actions.takeLoad()));
    sim.trace.witness = (actor, info) =>
      this.#machines.get(sim.actor(actor).machine)?.takeWork(info);
  }

  /** The time of the last command that concerned the Pods, or 0. */
  get lastActionAt(): number {
    return this.#actions.lastAt;
  }

  /** Runs the cluster's next step up to a time. Returns false if there is none. */
  step(until: number): boolean {
    const { sim } = this.#cluster;
    const at = sim.queue.peekAt();
    if (at > until) return false;
    this.#pass(at);
    sim.step(until);
    const { to, what } = sim.current;
    if (sim.lifecycle === this.#lifecycle) this.#machines.get(sim.actor(to).machine)?.read();
    else this.#readMachines();
    if (WRITING_STEPS.has(what)) this.#readRules();
    const { revision } = newestMember(this.#cluster).state;
    if (revision !== this.#revision) this.#readObjects();
    this.#revision = revision;
    return true;
  }

  /** Moves the clock to a time before which nothing is scheduled. */
  idleUntil(until: number): void {
    const { sim } = this.#cluster;
    sim.idleUntil(until);
    this.#pass(sim.now);
  }

  /** Executes a command of the user, and returns its root. */
  command(command: ClusterCommand): number {
    this.#actions.takeCommand(command);
    const root = this.#cluster.command(command);
    if (command.do !== 'request') this.#readMachines();
    return root;
  }

  #pass(now: number): void {
    for (; this.#sampleAt <= now; this.#sampleAt += SAMPLING_US) {
      this.log.pass(this.#sampleAt);
      // One step can deliver a message to many machines, of which `step` reads only the last.
      for (const machine of this.#machines.values()) machine.read();
      this.#usage.sample();
      const { scaling } = this.log;
      if (scaling.autoscaler)
        scaling.takeDecision(
          scalingDecisions(this.#cluster, parseKey(scaling.autoscaler.key).fullName)[0],
        );
    }
    this.log.pass(now);
  }

  #take(change: Change): void {
    const { resource, old, object } = change;
    if (resource === 'leases') return;
    this.#actions.takeChange(change);
    this.log.take(change);
    if (resource !== 'configmaps' && resource !== 'secrets') return;
    for (const pod of this.log.configs.takeSource(old, object))
      this.#machines.get(pod.facts.node)?.readConfig(pod);
  }

  #readRuns(pod: PodLog): void {
    const isStatic = uidOnNode(pod.object) !== pod.facts.uid;
    const machine = isStatic ? undefined : this.#machine(pod.object.spec?.nodeName ?? '');
    if (machine) machine.follow(pod);
    else pod.takeRuns();
  }

  #machine(name: string): MachineObserver | undefined {
    const site =
      !this.#machines.has(name) &&
      worksiteOf(
        this.#cluster,
        this.#cluster.machines.findIndex((m) => m.name === name),
      );
    if (site) this.#machines.set(name, new MachineObserver(site, this.log, this.#usage));
    return this.#machines.get(name);
  }

  #readMachines(): void {
    const { sim, machines, kernels, kubelets } = this.#cluster;
    this.#lifecycle = sim.lifecycle;
    for (const [i, { name }] of machines.entries())
      this.log.nodes.takeMachine(
        name,
        !kernels[i]!.up,
        !kubelets[i]!.up || isDisconnected(this.#cluster, i),
      );
    for (const machine of this.#machines.values()) machine.read();
    this.#readRules();
  }

  #readRules(): void {
    const { proxies, kernels } = this.#cluster;
    const { pods } = this.log;
    const isWorking = (_: unknown, i: number): boolean =>
      kernels[i]!.up && !isDisconnected(this.#cluster, i);
    const working = proxies.filter(
      (proxy, i) =>
        isWorking(proxy, i) &&
        kernels[i]!.kernel.state.rules &&
        kernels[i]!.kernel.dataplane !== 'ebpf',
    );
    const listed = new Set<PodLog | undefined>();
    for (const { choice } of new Set(working.flatMap(({ proxier }) => proxier.state.inForce)))
      for (const { ip, port } of choice.reachable) listed.add(pods.at(ip, port));
    for (const maps of new Set(kernels.filter(isWorking).map((k) => k.kernel.ebpf.state.maps)))
      for (const { backends, count } of Object.values(maps?.frontends ?? {}))
        for (const { ip, port } of backends.slice(0, count)) listed.add(pods.at(ip, port));
    for (const pod of pods.all)
      if (setSpan(pod.facts.rules, listed.has(pod), pods.now)) pods.changed(pod);
  }
}
