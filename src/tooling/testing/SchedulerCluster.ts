import type { ApiRequest } from '../../engine/api/Request.ts';
import { ApiServerActor } from '../../engine/apiserver/ApiServerActor.ts';
import { EtcdActor } from '../../engine/etcd/EtcdActor.ts';
import { KubectlActor } from '../../engine/operations/KubectlActor.ts';
import type { Scheduler } from '../../engine/scheduler/Scheduler.ts';
import { SchedulerActor } from '../../engine/scheduler/SchedulerActor.ts';
import { Simulation } from '../../engine/sim/Simulation.ts';
import { SECOND } from '../../engine/sim/time.ts';

const JSON_HEADERS = { 'content-type': 'application/json' };

/** Maximum number of concurrent creates. */
const BATCH = 200;

/** Virtual time that a batch may take before it is a fault. */
const PATIENCE_US = 600 * SECOND;

/** One etcd, one API server, one scheduler: nothing else takes time. */
export class SchedulerCluster {
  readonly #sim = new Simulation(1);
  readonly #kubectl: KubectlActor;
  readonly #actor: SchedulerActor;
  #answers = 0;

  constructor() {
    const sim = this.#sim;
    const members: EtcdActor[] = [];
    const host = { name: 'cp-1', ip: '10.0.0.11' };
    members.push(
      new EtcdActor(sim, host.name, { ip: host.ip, founders: [host], peers: () => members }),
    );
    const server = new ApiServerActor(sim, 'cp-1', { member: () => members[0]! });
    this.#actor = new SchedulerActor(sim, 'cp-1', () => [server]);
    this.#kubectl = new KubectlActor(sim, () => [server], []);
    this.#kubectl.listener = {
      answered: (_, r) => {
        if (r.code >= 400) throw new Error(JSON.stringify(r.body));
        this.#answers++;
      },
      streamed: () => undefined,
    };
    sim.trace.level = 'off';
    for (const a of sim.actors) sim.start(a);
    sim.runUntil(sim.now + 30 * SECOND);
    const account = { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'default' } };
    this.create('/api/v1/namespaces/default/serviceaccounts', [account]);
  }

  /** The scheduler that leads. */
  get scheduler(): Scheduler {
    return this.#actor.scheduler;
  }

  /** Sends one request and runs until its answer. */
  ask(method: ApiRequest['method'], path: string, body: object, headers = JSON_HEADERS): unknown {
    const { response } = this.#kubectl.ask({ method, path, headers, body });
    if (response.code >= 400) throw new Error(JSON.stringify(response.body));
    return response.body;
  }

  run(seconds: number): void {
    this.#sim.runUntil(this.#sim.now + seconds * SECOND);
    const fault = this.#sim.faults[0];
    if (fault) throw fault.error;
  }

  #submit(path: string, body: object): void {
    const request: Omit<ApiRequest, 'user'> = { method: 'POST', path, headers: JSON_HEADERS, body };
    const root = this.#sim.command();
    this.#kubectl.submit(request, root);
    this.#sim.endCommand();
  }

  /** Creates objects, some at a time, until all are answered. */
  create(path: string, bodies: readonly object[]): void {
    const sim = this.#sim;
    const until = sim.now + PATIENCE_US;
    const before = this.#answers;
    let sent = 0;
    while (this.#answers - before < bodies.length) {
      while (sent < bodies.length && sent - (this.#answers - before) < BATCH) {
        this.#submit(path, bodies[sent++]!);
      }
      if (!sim.step(until)) throw new Error('creates were not answered');
      if (sim.faults.length > 0) throw sim.faults[0]!.error;
    }
  }

  get bound(): number {
    let n = 0;
    this.scheduler.state.placements.forEach((p) => void (n += p.assumed ? 0 : 1));
    return n;
  }

  /** Runs until this many Pods are bound. */
  settle(pods: number): void {
    const sim = this.#sim;
    const until = sim.now + PATIENCE_US;
    while (this.bound < pods && sim.now < until) sim.runUntil(sim.now + SECOND);
  }
}
