import type { Node } from '../api/core/node/fields.ts';
import type { Pod } from '../api/core/pod/fields.ts';
import { ApiClient } from '../client/ApiClient.ts';
import { ComponentConnection } from '../client/ComponentConnection.ts';
import { EventRecorder } from '../client/EventRecorder.ts';
import { Informer } from '../client/Informer.ts';
import { LeaderElector } from '../client/LeaderElector.ts';
import { Actor } from '../sim/Actor.ts';
import type { Simulation } from '../sim/Simulation.ts';
import type {
  ContainedProgram,
  OwnContainer,
  ProbeTarget,
  ServingSocket,
} from '../startup/OwnContainer.ts';
import { listensAt, ServerStart } from '../startup/ServerStart.ts';
import { DEFAULT_CONFIGURATION } from './config/KubeSchedulerConfiguration.ts';
import { readStart, SCHEDULER_FLAGS } from './config/readStart.ts';
import { Scheduler } from './Scheduler.ts';

/** The process `<machine>/kube-scheduler`. */
export class SchedulerActor extends Actor implements ContainedProgram {
  readonly scheduler: Scheduler;
  readonly elector: LeaderElector;
  readonly #connection: ComponentConnection;
  readonly #informers: readonly { readonly synced: boolean }[];

  /** `servers` returns the API server on the same machine. */
  constructor(sim: Simulation, machine: string, servers: () => readonly Actor[]) {
    super(sim, machine, 'kube-scheduler');
    this.#connection = new ComponentConnection(this, servers, () => this.elector.state);
    const api = new ApiClient(this, this.#connection);
    const pods = new Informer<Pod>(this, 'pods', api, { path: '/api/v1/pods' });
    const nodes = new Informer<Node>(this, 'nodes', api, { path: '/api/v1/nodes' });
    this.#informers = [pods, nodes];
    this.scheduler = new Scheduler(this, api, pods, nodes);
    this.elector = new LeaderElector(this, api, {
      lease: 'kube-scheduler',
      events: new EventRecorder(this, 'leaderEvents', api, 'default-scheduler'),
      release: true,
      lastLine: ['server.go:328', '"Leaderelection lost"'],
      onStartedLeading: () => this.scheduler.lead(true),
      onStoppedLeading: () => this.scheduler.lead(false),
    });
  }

  get socket(): ServingSocket {
    return this.scheduler.state.socket;
  }

  configure(container: OwnContainer): void {
    const start = new ServerStart(this, container, SCHEDULER_FLAGS);
    const { socket, configuration, ...connection } = readStart(start, this.#connection.ip);
    const { scheduler } = this;
    // Without a file, the configuration of the command `configureScheduler` stays.
    if (configuration || scheduler.state.hasFile) {
      scheduler.lead(false);
      scheduler.configure(configuration ?? DEFAULT_CONFIGURATION);
    }
    Object.assign(scheduler.state, { socket, hasFile: configuration !== undefined });
    Object.assign(this.elector.state, connection);
  }

  probe(target: ProbeTarget): number | undefined {
    if (!listensAt(this.socket, target, this.#connection.ip)) return undefined;
    if (target.path === '/readyz') return this.#informers.every((i) => i.synced) ? 200 : 500;
    return target.path === '/livez' || target.path === '/healthz' ? 200 : 403;
  }
}
