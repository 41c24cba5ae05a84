import type { HostFetch } from '../../../engine/network/client/hostFetch.ts';
import type { Handlers, Part } from '../../../engine/sim/Actor.ts';
import { Actor } from '../../../engine/sim/Actor.ts';
import type { Simulation } from '../../../engine/sim/Simulation.ts';
import { CASE_SILENT_PORT } from './apiCase.ts';

/** The kernel of a machine, as the recorder of API cases sets it up: one port is silent, and the others are closed. */
export class ServiceNetwork extends Actor implements Part {
  readonly state = {};
  readonly handlers: Handlers = {
    fetch: ({ target, maxTimeUs, then }: HostFetch) => {
      const isSilent = target.port === CASE_SILENT_PORT;
      const finding = { outcome: isSilent ? 'timeout' : 'refused', connectedUs: Number(isSilent) };
      const at = this.now + (isSilent ? maxTimeUs : 0);
      // An API server reads no other field of the result.
      const fetched = { data: then.data, finding } as never;
      this.sim.schedule(this.sim.actor(then.actor), at, then.what, fetched);
    },
  };

  constructor(sim: Simulation, machine: string) {
    super(sim, machine, 'kernel');
    this.addPart('clients', this);
  }
}
