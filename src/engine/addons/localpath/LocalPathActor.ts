import { ApiClient } from '../../client/ApiClient.ts';
import { OUTSIDE } from '../../network/path/Fabric.ts';
import { Actor } from '../../sim/Actor.ts';
import type { Simulation } from '../../sim/Simulation.ts';
import { VolumeProvisioner } from './VolumeProvisioner.ts';

const PROGRAM = 'local-path-provisioner';

/** The name of the process. */
export const LOCAL_PATH_PROCESS = `${OUTSIDE}/${PROGRAM}`;

/** The provisioner of the StorageClass `standard`. It runs outside of the cluster, without a Pod. */
export class LocalPathActor extends Actor {
  /** `servers` returns the API servers behind the cluster's address. */
  constructor(sim: Simulation, servers: () => readonly Actor[]) {
    super(sim, OUTSIDE, PROGRAM);
    const groups = ['system:serviceaccounts', 'system:authenticated'];
    const user = { username: `system:serviceaccount:kube-system:${PROGRAM}`, groups };
    const api = new ApiClient(this, { user, userAgent: PROGRAM, servers });
    this.addPart('provisioner', new VolumeProvisioner(this, api));
  }
}
