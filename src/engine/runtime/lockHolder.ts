import type { Actor } from '../sim/Actor.ts';
import type { RuntimeView } from './RuntimeView.ts';

/** Returns the `namespace/name` of the Pod whose server has a lock, in the runtimes among some processes. */
export function lockHolder(actors: readonly Actor[], lock: string): string | undefined {
  for (const actor of actors) {
    const runtime = actor.parts.get('containerd') as RuntimeView | undefined;
    const id = runtime?.state.servers
      .keys()
      .find((container) => runtime.programs.serversOf(container).some((s) => s.lock === lock));
    if (id) return runtime!.programs.hostOf(id).podKey;
  }
  return undefined;
}
