import type { PolicyCaches } from './PolicyModel.ts';
import { PolicyModel } from './PolicyModel.ts';

/** The one model that the agents of all nodes share. Nothing of it is state. */
export class PolicyModels {
  #model: PolicyModel | undefined;

  /** See `PolicyModel.visits`. */
  get visits(): number {
    return this.#model?.visits ?? 0;
  }

  /** Returns the model of an agent's caches. It is valid until the next call. */
  at(caches: PolicyCaches): PolicyModel {
    (this.#model ??= new PolicyModel()).follow(caches);
    return this.#model;
  }

  /** Must be called when a keyframe is loaded: in another branch a resourceVersion names another object. */
  forget(): void {
    this.#model = undefined;
  }
}
