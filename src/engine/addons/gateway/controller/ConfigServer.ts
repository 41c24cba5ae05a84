import { semanticEqual } from '../../../api/meta/semanticEqual.ts';
import type { Actor, Part } from '../../../sim/Actor.ts';
import { PMap } from '../../../sim/PMap.ts';
import type { StepsOf } from '../../../sim/Steps.ts';
import type { ConfigChange, ConfigEntries } from '../rules/ProxyConfig.ts';

/** A proxy's request for the configuration. `version` is the one that it has. */
interface Subscription {
  readonly proxy: number;
  readonly version: string;
}

/** Changes that lead from the version `from` to `to`. Without `from` they are the whole configuration. */
export interface ConfigUpdate {
  readonly from?: string;
  readonly to: string;
  readonly changes: readonly ConfigChange[];
}

declare module '../../../sim/Steps.ts' {
  interface Steps extends StepsOf<'configServer', ConfigServer> {}
}

/** Holds the configuration of the proxies, and sends each change to those that have subscribed. */
export class ConfigServer implements Part {
  readonly state = {
    entries: new PMap() as ConfigEntries,
    /** The keys of the entries that each object has produced. */
    keys: new PMap<string, readonly string[]>(),
    /** Number of changes; 0 until the first configuration is complete. */
    serial: 0,
    proxies: [] as readonly number[],
  };
  readonly handlers = { subscribe: (s: Subscription) => this.#subscribe(s) };
  readonly #actor: Actor;

  constructor(actor: Actor) {
    this.#actor = actor;
    actor.addPart('configServer', this);
  }

  get isOpen(): boolean {
    return this.state.serial > 0;
  }

  onStart(): void {
    this.state.entries.clear();
    this.state.keys.clear();
    this.state.serial = 0;
    this.state.proxies = [];
  }

  /** Starts to answer proxies. Until then they keep the configuration that they have. */
  open(): void {
    this.state.serial = 1;
  }

  has(owner: string): boolean {
    return this.state.keys.has(owner);
  }

  /** Replaces the entries of one object. */
  publish(owner: string, wanted: readonly ConfigChange[]): void {
    const { entries, keys, proxies } = this.state;
    const kept = new Set(wanted.map((e) => e.key));
    const changes: readonly ConfigChange[] = [
      ...(keys.get(owner) ?? []).filter((key) => !kept.has(key)).map((key) => ({ key })),
      ...wanted.filter((e) => !entries.has(e.key) || !semanticEqual(entries.get(e.key), e.value)),
    ];
    if (changes.length === 0) return;
    if (kept.size === 0) keys.delete(owner);
    else keys.set(owner, [...kept]);
    applyChanges(entries, changes);
    if (!this.isOpen) return;
    const from = this.#version();
    this.state.serial++;
    for (const proxy of proxies) this.#send(proxy, { from, to: this.#version(), changes });
  }

  #version(): string {
    return `${this.#actor.id} ${this.#actor.incarnation} ${this.state.serial}`;
  }

  #subscribe({ proxy, version }: Subscription): void {
    if (!this.isOpen) return;
    const { entries, proxies } = this.state;
    const running = proxies.filter((id) => id !== proxy && this.#actor.sim.actor(id).up);
    if (!proxies.includes(proxy)) this.state.proxies = [...running, proxy];
    const to = this.#version();
    if (version === to) return this.#send(proxy, { from: to, to, changes: [] });
    const changes: ConfigChange[] = [];
    entries.forEach((value, key) => void changes.push({ key, value }));
    return this.#send(proxy, { to, changes });
  }

  #send(proxy: number, update: ConfigUpdate): void {
    const to = this.#actor.sim.actor(proxy);
    if (to.up) this.#actor.send(to, 'configClient.update', update);
  }
}

export function applyChanges(entries: ConfigEntries, changes: readonly ConfigChange[]): void {
  for (const { key, value } of changes) {
    if (value === undefined) entries.delete(key);
    else entries.set(key, value);
  }
}
