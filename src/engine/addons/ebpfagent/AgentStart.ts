import { API_PORT, API_SERVICE_IP, ENDPOINT_IP } from '../../api/kubeconfig/clusterEndpoint.ts';
import type { Actor, Part } from '../../sim/Actor.ts';
import type { StepsOf } from '../../sim/Steps.ts';
import { SECOND } from '../../sim/time.ts';
import type { OwnContainer } from '../../startup/OwnContainer.ts';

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

  configure({ env }: OwnContainer): void {
    this.state.host = env[HOST_VARIABLE] ?? API_SERVICE_IP;
    this.state.port = env['KUBERNETES_SERVICE_PORT'] ?? '443';
  }

  onStart(): void {
    this.#actor.after(CONNECT_US, 'start.check', undefined);
  }

  servers(): readonly Actor[] {
    const { host, port } = this.state;
    const { direct, byService, machineAt } = this.#ways;
    if (host === API_SERVICE_IP) return port === '443' ? byService() : [];
    const machine = machineAt(host);
    const isListening =
      port === String(API_PORT) && (host === ENDPOINT_IP || machine !== undefined);
    return isListening ? direct(machine) : [];
  }

  #check(): void {
    if (this.#hasConnected()) return;
    const { host, port } = this.state;
    const log = `level=error msg="cannot reach the API server" error="dial tcp ${host}:${port}: i/o timeout"`;
    this.#container.exit({ kind: 'address', log, setting: HOST_VARIABLE, value: host }, 1);
  }
}
