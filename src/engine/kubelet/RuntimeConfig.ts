import type { Node } from '../api/core/node/fields.ts';
import type { Informer } from '../client/Informer.ts';
import type { CriAnswer } from '../runtime/Cri.ts';
import type { Actor, Part } from '../sim/Actor.ts';
import type { StepsOf } from '../sim/Steps.ts';
import { CriClient } from './CriClient.ts';

declare module '../sim/Steps.ts' {
  interface Steps extends StepsOf<'runtimeConfig', RuntimeConfig> {}
}

/**
 * Sends the node's Pod CIDR to the container runtime once it is assigned. This configures the CNI
 * plugin.
 * Models: pkg/kubelet/kubelet_network.go updatePodCIDR
 */
export class RuntimeConfig implements Part {
  readonly state = {
    /** The CIDR last sent to the runtime. */
    podCIDR: '',
  };
  readonly handlers = { told: (_: CriAnswer) => undefined };
  readonly #cri: CriClient;

  constructor(actor: Actor, node: Informer<Node>) {
    this.#cri = new CriClient(actor);
    actor.addPart('runtimeConfig', this);
    node.onEvent({ add: (n) => this.#look(n), update: (_, n) => this.#look(n) });
  }

  onStart(): void {
    this.state.podCIDR = '';
  }

  #look(node: Node): void {
    const podCIDR = node.spec?.podCIDR ?? '';
    if (podCIDR === '' || podCIDR === this.state.podCIDR) return;
    this.state.podCIDR = podCIDR;
    this.#cri.ask({ call: 'updateRuntimeConfig', podCIDR }, 'runtimeConfig.told', undefined);
  }
}
