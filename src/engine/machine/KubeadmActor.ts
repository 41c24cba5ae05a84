import type {
  KubeadmAction,
  KubeadmRequest,
  KubeadmStep,
  MachineRole,
} from '../api/KubeadmCall.ts';
import type { Answer } from '../client/ApiClient.ts';
import { ApiClient } from '../client/ApiClient.ts';
import { CriClient } from '../kubelet/CriClient.ts';
import type { ContainerdActor } from '../runtime/ContainerdActor.ts';
import type { CriAnswer } from '../runtime/Cri.ts';
import { DOCKER_UID } from '../runtime/docker/DockerState.ts';
import type { Part } from '../sim/Actor.ts';
import { Actor } from '../sim/Actor.ts';
import type { Simulation } from '../sim/Simulation.ts';
import type { StepsOf } from '../sim/Steps.ts';
import { ENDPOINT_IP } from '../api/kubeconfig/clusterEndpoint.ts';
import type { ApiResponse } from '../api/Request.ts';

declare module '../sim/Steps.ts' {
  interface Steps extends StepsOf<'run', KubeadmActor> {}
}

/** The client of the terminal, whose listener also gets the answers to kubeadm. */
export interface TerminalClient extends Actor {
  readonly listener: { answered(ticket: number, response: ApiResponse): void } | undefined;
}

/** The parts of a cluster that kubeadm's process uses. */
interface Reached {
  readonly kubectl: TerminalClient;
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
    /** Is set by `init`; '' when that was given no range for Pods. */
    podCIDR: null as string | null,
    /** The machine of the API server that it dials; '' for any. */
    server: '',
    /** The incarnation of the machine's kernel in which the run began. */
    boot: 0,
  };
  readonly handlers = {
    answered: (a: Answer<number>) => this.#cluster.kubectl.listener?.answered(a.data, a.response),
    removed: (_: CriAnswer<undefined>) => undefined,
  };
  readonly #cluster: Reached;
  readonly #api: ApiClient;

  constructor(sim: Simulation, machine: string, cluster: Reached) {
    super(sim, machine, 'kubeadm');
    this.#cluster = cluster;
    const user = { username: 'system:anonymous', groups: ['system:unauthenticated'] };
    const servers = (): readonly Actor[] =>
      cluster.readyServers().filter((s) => [s.machine, ''].includes(this.state.server));
    this.#api = new ApiClient(this, {
      user,
      userAgent: 'kubeadm',
      servers,
      host: () => ENDPOINT_IP,
      isBrief: true,
    });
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

  /** Has the runtime stop and remove the containers of all Pods, as `kubeadm reset` does. */
  removePods(): void {
    const { containerd } = this.sim.find(`${this.machine}/containerd`) as ContainerdActor;
    const cri = new CriClient(this);
    for (const program of Object.keys(containerd.statics.runs ?? {}))
      containerd.statics.remove(program);
    for (const podUid of containerd.state.pods.keys()) {
      if (podUid.startsWith(DOCKER_UID)) continue;
      for (const call of ['stopPodSandbox', 'removePod'] as const)
        cri.ask({ call, podUid }, 'run.removed', undefined);
    }
  }

  /** Sends a request, within a command; kubectl's listener gets its answer under the ticket. */
  submit({ server = '', request }: KubeadmRequest, ticket: number): void {
    this.state.server = server;
    this.#api.request(request, 'run.answered', ticket);
  }
}
