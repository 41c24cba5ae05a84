import type { Namespace } from '../../api/core/namespace/fields.ts';
import type { Pod } from '../../api/core/pod/fields.ts';
import { CNI_CONFIG } from '../../api/cniConfig.ts';
import type { NetworkPolicy } from '../../api/networking/networkpolicy/fields.ts';
import { ApiClient } from '../../client/ApiClient.ts';
import { Informer } from '../../client/Informer.ts';
import type { PodFirewall } from '../../network/cni/policy/PodFirewall.ts';
import { Actor } from '../../sim/Actor.ts';
import type { Simulation } from '../../sim/Simulation.ts';
import type { InstallerFacts } from './CniInstaller.ts';
import { containerFlags } from '../../startup/Flags.ts';
import type { ContainedProgram, OwnContainer } from '../../startup/OwnContainer.ts';
import { ProgramExit } from '../../startup/ProgramExit.ts';
import { missingFile } from '../../startup/ServerStart.ts';
import { CniInstaller } from './CniInstaller.ts';
import { PolicyAgent } from './PolicyAgent.ts';
import type { PolicyModels } from './PolicyModels.ts';
import { uidOnNode } from '../../api/core/pod/mirror.ts';
import { BY_UID } from './NodeTable.ts';

const FLAGS = { modelled: 'config=/etc/overlay-cni/10-overlay.conflist', others: '' };

/** Dependencies of a machine's agent. */
export interface OverlayCniFacts extends InstallerFacts {
  readonly firewall: () => PodFirewall;
  readonly models: PolicyModels;
}

/** The process `<machine>/overlay-cni`: runs while the container of its DaemonSet does. */
export class OverlayCniActor extends Actor implements ContainedProgram {
  readonly installer: CniInstaller;
  readonly policies: PolicyAgent;

  /** `servers` returns the API servers behind the cluster's address. */
  constructor(
    sim: Simulation,
    machine: string,
    servers: () => readonly Actor[],
    facts: OverlayCniFacts,
  ) {
    super(sim, machine, 'overlay-cni');
    const groups = ['system:serviceaccounts', 'system:authenticated'];
    const user = { username: 'system:serviceaccount:kube-system:overlay-cni', groups };
    const api = new ApiClient(this, { user, userAgent: 'overlay-cni', servers });
    this.installer = new CniInstaller(this, api, facts);
    const policies = new Informer<NetworkPolicy>(this, 'policies', api, {
      path: '/apis/networking.k8s.io/v1/networkpolicies',
    });
    const pods = new Informer<Pod>(this, 'pods', api, {
      path: '/api/v1/pods',
      shared: 'overlay-cni/pods',
      indexers: { [BY_UID]: (p) => [uidOnNode(p)] },
      manual: true,
    });
    const namespaces = new Informer<Namespace>(this, 'namespaces', api, {
      path: '/api/v1/namespaces',
      shared: 'overlay-cni/namespaces',
      manual: true,
    });
    this.policies = new PolicyAgent(this, { api, policies, pods, namespaces, ...facts });
  }

  /** Reads the plugin's configuration, which it installs on the node. */
  configure(container: OwnContainer): void {
    const flags = containerFlags(FLAGS, container);
    const path = flags.text('config');
    const text = container.read(path);
    if (text === undefined)
      throw new ProgramExit(flags.cause('config', 'file', missingFile(path, 'Error: %')));
    if (text !== CNI_CONFIG) container.notModelled(`changes to ${path}`);
  }
}
