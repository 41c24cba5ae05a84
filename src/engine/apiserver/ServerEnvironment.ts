import type { Actor } from '../sim/Actor.ts';
import type { Prng } from '../sim/Prng.ts';
import type { Simulation } from '../sim/Simulation.ts';
import type { Environment } from './Task.ts';
import type { WatchCache } from './WatchCache.ts';
import { storedObject } from './storage.ts';

interface Server extends Pick<
  Environment,
  'serviceCIDR' | 'host' | 'witness' | 'describedImage' | 'webhookProgram'
> {
  readonly state: Pick<Environment, 'settings'>;
}

/** The environment of a running server. It is a class because V8 reads a literal with getters slowly. */
export class ServerEnvironment implements Environment {
  readonly prng: Prng;
  readonly #sim: Simulation;
  readonly #cache: WatchCache;
  readonly #server: Server;

  constructor({ sim }: Actor, cache: WatchCache, server: Server) {
    this.prng = sim.prng;
    this.#sim = sim;
    this.#cache = cache;
    this.#server = server;
  }

  get now() {
    return this.#sim.now;
  }

  get serviceCIDR() {
    return this.#server.serviceCIDR;
  }

  get settings() {
    return this.#server.state.settings;
  }

  get host() {
    return this.#server.host;
  }

  get describedImage() {
    return this.#server.describedImage;
  }

  get webhookProgram() {
    return this.#server.webhookProgram;
  }

  get onReason() {
    return this.#sim.trace.onReason;
  }

  get witness() {
    return this.#server.witness;
  }

  get(resource: string, namespace: string, name: string) {
    return this.#cache.get(resource, namespace, name);
  }

  list(resource: string, namespace: string) {
    return this.#cache.list(resource, namespace);
  }

  podsOn(node: string) {
    return this.#cache.index.podsOn(node)?.map(storedObject);
  }
}
