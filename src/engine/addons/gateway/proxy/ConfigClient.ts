import type { Actor, Part } from '../../../sim/Actor.ts';
import { PMap } from '../../../sim/PMap.ts';
import type { StepsOf } from '../../../sim/Steps.ts';
import { SECOND } from '../../../sim/time.ts';
import type { ConfigUpdate } from '../controller/ConfigServer.ts';
import { applyChanges } from '../controller/ConfigServer.ts';
import type { ConfigEntries } from '../rules/ProxyConfig.ts';

/** Interval at which a proxy compares its version with the controller's. */
const SUBSCRIBE_US = 2 * SECOND;

declare module '../../../sim/Steps.ts' {
  interface Steps extends StepsOf<'configClient', ConfigClient> {}
}

/** Keeps a copy of the controller's configuration. Without a controller the last one stays. */
export class ConfigClient implements Part {
  readonly state = {
    entries: new PMap() as ConfigEntries,
    version: '',
    /** Actor id of the controller that it last asked; -1 for none. */
    controller: -1,
  };
  readonly handlers = {
    tick: () => this.#tick(),
    subscribe: () => this.#subscribe(),
    update: (u: ConfigUpdate) => this.#update(u),
  };
  readonly #actor: Actor;
  readonly #onUpdate: (update: ConfigUpdate) => void;

  constructor(actor: Actor, onUpdate: (update: ConfigUpdate) => void) {
    this.#actor = actor;
    this.#onUpdate = onUpdate;
    actor.addPart('configClient', this);
  }

  onStart(): void {
    this.state.entries.clear();
    this.state.version = '';
    this.state.controller = -1;
    this.#tick();
  }

  #tick(): void {
    this.#actor.after(SUBSCRIBE_US, 'configClient.tick', undefined);
    this.#subscribe();
  }

  #subscribe(): void {
    const { sim, id } = this.#actor;
    const answers = (a: Actor): boolean =>
      a.up && a.name.endsWith('/gateway-controller') && !sim.silent(this.#actor, a);
    const last = sim.actors[this.state.controller];
    const controller = last && answers(last) ? last : sim.actors.find(answers);
    if (!controller) return;
    this.state.controller = controller.id;
    const { version } = this.state;
    this.#actor.send(controller, 'configServer.subscribe', { proxy: id, version });
  }

  /** Changes to another version are dropped; the next subscription gets the whole configuration. */
  #update(update: ConfigUpdate): void {
    if (update.from === undefined) this.state.entries.clear();
    else if (update.from !== this.state.version) return;
    applyChanges(this.state.entries, update.changes);
    this.state.version = update.to;
    this.#onUpdate(update);
  }
}
