import type {
  KubeadmAction,
  KubeadmRequest,
  KubeadmStep,
  MachineRole,
} from '../api/KubeadmCall.ts';
import type { Answer } from '../client/ApiClient.ts';
import { ApiClient } from '../client/ApiClient.ts';
import type { Part } from '../sim/Actor.ts';
import { Actor } from '../sim/Actor.ts';
import type { Simulation } from '../sim/Simulation.ts';
import type { StepsOf } from '../sim/Steps.ts';
import type { KubectlActor } from './KubectlActor.ts';

declare module '../sim/Steps.ts' {
  interface Steps extends StepsOf<'run', KubeadmActor> {}
}

/** The parts of a cluster that kubeadm's process uses. */
interface Reached {
  readonly kubectl: KubectlActor;
  readyServers(): readonly Actor[];
}

/**
 * The process `<machine>/kubeadm`. It is constructed by the first run on its machine and is up
 * during each run. It sends the run's requests, and keeps how far the last run has come.
 */
export class KubeadmActor extends Actor implements Part {
  readonly state = {
    action: 'token' as KubeadmAction,
    /** The phases that the run has begun, the present one last. */
    phases: [] as readonly string[],
    failed: false,
    /** Is null while the machine has the role of the boot. */
    role: null as MachineRole | null,
    podCIDR: '',
    /** The machine of the API server that it dials; '' for any. */
    server: '',
    /** The incarnation of the machine's kernel in which the run began. */
    boot: 0,
  };
  readonly handlers = {
    answered: (a: Answer<number>) => this.#cluster.kubectl.listener?.answered(a.data, a.response),
  };
  readonly #cluster: Reached;
  readonly #api: ApiClient;

  constructor(sim: Simulation, machine: string, cluster: Reached) {
    super(sim, machine, 'kubeadm');
    this.#cluster = cluster;
    const user = { username: 'system:anonymous', groups: ['system:unauthenticated'] };
    const servers = (): readonly Actor[] =>
      cluster.readyServers().filter((s) => [s.machine, ''].includes(this.state.server));
    this.#api = new ApiClient(this, { user, userAgent: 'kubeadm', servers });
    this.addPart('run', this);
  }

  /** Whether a run is under way. A machine that stops ends it. */
  get running(): boolean {
    const { up, incarnation } = this.#kernel;
    return this.up && up && incarnation === this.state.boot;
  }

  get #kernel(): Actor {
    return this.sim.find(`${this.machine}/kernel`)!;
  }

  /** Records a step of a run, within a command. */
  take(s: KubeadmStep): void {
    const { state, sim } = this;
    if (s.step === 'begin') {
      sim.start(this);
      const boot = this.#kernel.incarnation;
      Object.assign(state, { action: s.action, phases: [], failed: false, boot });
    } else if (s.step === 'phase') {
      state.phases = [...state.phases, s.phase];
      state.role = s.role ?? state.role;
      state.podCIDR = s.podCIDR ?? state.podCIDR;
      sim.note(this, { kind: 'work', verb: 'KubeadmPhase', object: `${state.action}/${s.phase}` });
    } else {
      state.failed = s.failed;
      sim.stop(this, 'term');
    }
  }

  /** Sends a request, within a command; kubectl's listener gets its answer under the ticket. */
  submit({ server = '', request }: KubeadmRequest, ticket: number): void {
    this.state.server = server;
    this.#api.request(request, 'run.answered', ticket);
  }
}
