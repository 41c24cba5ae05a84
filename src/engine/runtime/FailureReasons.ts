import type { Actor } from '../sim/Actor.ts';
import type { FailureReason, StartRefusal } from '../sim/FailureReason.ts';
import type { PMap } from '../sim/PMap.ts';
import type { NewContainer } from './Cri.ts';
import { behindMount } from './start/behindMount.ts';

/** Why the containers of a machine do not start or have ended. No component reads it. */
export class FailureReasons {
  readonly #actor: Actor;
  readonly #all: PMap<string, FailureReason>;
  readonly #specs: PMap<string, NewContainer>;

  constructor(actor: Actor, all: PMap<string, FailureReason>, specs: PMap<string, NewContainer>) {
    this.#actor = actor;
    this.#all = all;
    this.#specs = specs;
  }

  /** Returns why a container's run has ended, or is being ended. */
  ofRun(id: string): FailureReason | undefined {
    return this.#all.get(id);
  }

  /** Returns why a container was last not created; for the name '', the Pod's sandbox. */
  ofRefused(podUid: string, name: string): FailureReason | undefined {
    return this.#all.get(`${podUid}/${name}`);
  }

  /** Returns why the server in a container has last rejected a login. */
  ofLogin(id: string): FailureReason | undefined {
    return this.#all.get(`${id}/login`);
  }

  /** Returns why the server in a container has not got the lock on its data, even if a probe has ended it. */
  ofLock(id: string): FailureReason | undefined {
    return this.#all.get(`${id}/lock`);
  }

  /** Records why a run ends. The first reason stays, because later ones follow from it. */
  endRun(id: string, failure: FailureReason | undefined): void {
    const spec = this.#specs.get(id);
    if (failure && spec && !this.#all.has(id)) this.#set(id, behindMount(failure, spec));
  }

  /** Records the result of an attempt to create a container or a sandbox, and returns its error. */
  attempt(podUid: string, name: string, refusal: StartRefusal | undefined): string | undefined {
    this.#set(`${podUid}/${name}`, refusal?.failure);
    return refusal?.error;
  }

  /** Records the result of a server's attempt to lock its data. */
  tryLock(id: string, failure: FailureReason | undefined): void {
    this.#set(`${id}/lock`, failure);
  }

  rejectLogin(id: string, failure: FailureReason): void {
    this.#set(`${id}/login`, failure);
  }

  /** Deletes the reasons of a container by its id, or the refusals of a Pod by its uid. */
  forget(owner: string): void {
    const keys = [owner];
    this.#all.range(`${owner}/`, `${owner}0`, (_, key) => void keys.push(key));
    for (const key of keys) this.#set(key, undefined);
  }

  #set(key: string, failure: FailureReason | undefined): void {
    if (!failure && !this.#all.has(key)) return;
    this.#actor.sim.changes(this.#actor);
    if (failure) this.#all.set(key, failure);
    else this.#all.delete(key);
  }
}
