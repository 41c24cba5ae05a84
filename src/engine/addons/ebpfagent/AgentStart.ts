import { API_PORT, API_SERVICE_IP, ENDPOINT_IP } from '../../api/kubeconfig/clusterEndpoint.ts';
import { resolvedHost } from '../../api/kubeconfig/loadKubeconfig.ts';
import type { ApiResponse } from '../../api/Request.ts';
import { lacksServices } from '../../network/kernel/lacksServices.ts';
import type { Actor, Part } from '../../sim/Actor.ts';
import type { StepsOf } from '../../sim/Steps.ts';
import { SECOND } from '../../sim/time.ts';
import type { OwnContainer } from '../../startup/OwnContainer.ts';
import type { FailureCause } from '../../startup/ProgramFailure.ts';

/** It gives up on the API server after this. Models: cilium pkg/k8s/client waitForConn */
const CONNECT_US = 60 * SECOND;

/** The variable that names the API server. The kubelet sets it to the Service `kubernetes`. */
export const HOST_VARIABLE = 'KUBERNETES_SERVICE_HOST';

/** The ways from a machine to the API servers. */
export interface WaysToServers {
  /** Returns those behind the cluster's address, or behind that of a machine. */
  readonly direct: (machine?: string) => readonly Actor[];
  /** Returns those behind the Service `kubernetes`. */
  readonly byService: () => readonly Actor[];
  /** Returns the name of the machine that has a name or an address. */
  readonly machineAt: (host: string) => string | undefined;
}

declare module '../../sim/Steps.ts' {
  interface Steps extends StepsOf<'start', AgentStart> {}
}

/** The agent's way to the API server. It cannot use a Service before it has written the maps itself. */
export class AgentStart implements Part {
  readonly state = { host: API_SERVICE_IP as string, port: '443' };
  readonly handlers = { check: () => this.#check() };
  readonly #actor: Actor;
  readonly #container: OwnContainer;
  readonly #ways: WaysToServers;
  readonly #hasConnected: () => boolean;

  constructor(
    actor: Actor,
    container: OwnContainer,
    ways: WaysToServers,
    hasConnected: () => boolean,
  ) {
    this.#actor = actor;
    this.#container = container;
    this.#ways = ways;
    this.#hasConnected = hasConnected;
    actor.addPart('start', this);
  }

  configure(container: OwnContainer): void {
    const { env } = container;
    this.state.host = resolvedHost(env[HOST_VARIABLE] ?? API_SERVICE_IP, (path) =>
      container.read(path),
    );
    this.state.port = env['KUBERNETES_SERVICE_PORT'] ?? '443';
  }

  onStart(): void {
    this.#actor.after(CONNECT_US, 'start.check', undefined);
  }

  servers(): readonly Actor[] {
    const { host } = this.state;
    const { direct, byService, machineAt } = this.#ways;
    if (!this.#hasWay) return [];
    return host === API_SERVICE_IP ? byService() : direct(machineAt(host));
  }

  /** Records why it has no first list yet, so that the cause shows before it gives up. */
  onAnswer({ code }: ApiResponse): void {
    if (this.#hasConnected()) return;
    if (code === 0) this.#container.cripple(this.#cause('warn'));
    else this.#container.recover();
  }

  /** Whether its address leads to an API server, if one runs. */
  get #hasWay(): boolean {
    const { host, port } = this.state;
    if (host === API_SERVICE_IP) return port === '443' && !lacksServices(this.#actor);
    const isKnown = host === ENDPOINT_IP || this.#ways.machineAt(host) !== undefined;
    return isKnown && port === String(API_PORT);
  }

  #cause(level: 'warn' | 'error'): FailureCause {
    const { host, port } = this.state;
    const why = this.#hasWay ? 'connect: connection refused' : 'i/o timeout';
    const log = `level=${level} msg="cannot reach the API server" error="dial tcp ${host}:${port}: ${why}"`;
    if (this.#hasWay) return { kind: 'dependency', log };
    return { kind: 'address', log, setting: HOST_VARIABLE, value: `${host}:${port}` };
  }

  #check(): void {
    if (!this.#hasConnected()) this.#container.exit(this.#cause('error'), 1);
  }
}
