import type { Node } from '../../api/core/node/fields.ts';
import type { Answer, ApiClient } from '../../client/ApiClient.ts';
import type { Cni } from '../../network/cni/Cni.ts';
import type { Actor, Part } from '../../sim/Actor.ts';
import type { StepsOf } from '../../sim/Steps.ts';
import { MS } from '../../sim/time.ts';

/** Retry delay while the node has no Pod CIDR. */
const RETRY_US = 500 * MS;

/** What the installer needs of its machine. */
export interface InstallerFacts {
  readonly cni: () => Cni;
  /** Returns a range in a cluster that assigns none to its nodes. */
  readonly ownRange: () => string | undefined;
}

/** Returns the range that the agent chooses for a machine by itself. */
export function ownRange(ip: string): string {
  return `10.244.${ip.split('.')[3]}.0/24`;
}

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
  readonly #facts: InstallerFacts;

  constructor(actor: Actor, api: ApiClient, facts: InstallerFacts) {
    this.#actor = actor;
    this.#api = api;
    this.#facts = facts;
    actor.addPart('installer', this);
  }

  onStart(): void {
    this.#ask();
  }

  #ask(): void {
    this.#api.get(`/api/v1/nodes/${this.#actor.machine}`, 'installer.node', undefined);
  }

  #node({ response }: Answer): void {
    const podCIDR =
      response.code === 200
        ? ((response.body as Node).spec?.podCIDR ?? this.#facts.ownRange())
        : undefined;
    if (podCIDR) this.#facts.cni().configure(podCIDR);
    else this.#actor.after(RETRY_US, 'installer.ask', undefined);
  }
}
