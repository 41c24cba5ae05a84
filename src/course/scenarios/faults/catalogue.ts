import { API_SERVER_FAULTS } from './apiServer.ts';
import { CERTIFICATE_FAULTS } from './certificates.ts';
import { CONTROLLER_MANAGER_FAULTS } from './controllerManager.ts';
import { COREDNS_FAULTS } from './coreDns.ts';
import { KUBELET_FAULTS } from './kubelet.ts';
import { KUBE_PROXY_FAULTS } from './kubeProxy.ts';
import { ETCD_FAULTS } from './etcd.ts';
import { SCHEDULER_FAULTS } from './scheduler.ts';
import type { UsualFault } from './UsualFault.ts';
import { POD_NETWORK_FAULTS } from './podNetwork.ts';

/** The usual faults of all components. */
export const USUAL_FAULTS: readonly UsualFault[] = [
  // One line for each component's file.
  API_SERVER_FAULTS,
  CERTIFICATE_FAULTS,
  CONTROLLER_MANAGER_FAULTS,
  COREDNS_FAULTS,
  KUBELET_FAULTS,
  KUBE_PROXY_FAULTS,
  ETCD_FAULTS,
  SCHEDULER_FAULTS,
  POD_NETWORK_FAULTS,
].flat();
