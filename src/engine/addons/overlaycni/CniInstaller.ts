import type { Node } from '../../api/core/node/fields.ts';
import type { Answer, ApiClient } from '../../client/ApiClient.ts';
import type { Cni } from '../../network/cni/Cni.ts';
import type { Actor, Part } from '../../sim/Actor.ts';
import type { StepsOf } from '../../sim/Steps.ts';
import { MS } from '../../sim/time.ts';

/** Retry delay while the node has no Pod CIDR. */
const RETRY_US = 500 * MS;

declare module '../../sim/Steps.ts' {
  interface Steps extends StepsOf<'installer', CniInstaller> {}
}

/**
 * The half of the CNI that installs it: reads which range the node has, and writes the plugin's
 * configuration for the container runtime. Until then the node is not ready; afterwards the
 * configuration stays, even if the agent stops.
 * Models: flannel, kindnetd
 */
export class CniInstaller implements Part {
  readonly state = {};
  readonly handlers = {
    ask: () => this.#ask(),
    node: (a: Answer) => this.#node(a),
  };
  readonly #actor: Actor;
  readonly #api: ApiClient;
  readonly #cni: () => Cni;

  constructor(actor: Actor, api: ApiClient, cni: () => Cni) {
    this.#actor = actor;
    this.#api = api;
    this.#cni = cni;
    actor.addPart('installer', this);
  }

  onStart(): void {
    this.#ask();
  }

  #ask(): void {
    this.#api.get(`/api/v1/nodes/${this.#actor.machine}`, 'installer.node', undefined);
  }

  #node({ response }: Answer): void {
    const podCIDR = response.code === 200 ? (response.body as Node).spec?.podCIDR : undefined;
    if (podCIDR) this.#cni().configure(podCIDR);
    else this.#actor.after(RETRY_US, 'installer.ask', undefined);
  }
}
