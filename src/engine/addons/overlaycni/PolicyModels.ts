import type { CompiledPolicy, PolicyWorld } from './compilePolicies.ts';
import { compilePolicies } from './compilePolicies.ts';

/** Versions of the cluster that are kept to be shared. */
const KEPT = 8;

/**
 * Compiles the policies of one version of the cluster once for all nodes. Nothing of it is state:
 * the same version gives an equal result, and loading a keyframe clears it.
 */
export class PolicyModels {
  #models = new Map<string, readonly CompiledPolicy[]>();

  /** `version` identifies the caches' content and is equal on every node. */
  of(version: string, world: () => PolicyWorld): readonly CompiledPolicy[] {
    let model = this.#models.get(version);
    if (model) return model;
    if (this.#models.size >= KEPT) this.#models.clear();
    model = compilePolicies(world());
    this.#models.set(version, model);
    return model;
  }

  forget(): void {
    this.#models.clear();
  }
}
