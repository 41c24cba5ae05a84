import type { LabClient } from '../../engine/lab/labWay.ts';
import type { ProxyConfig } from '../../engine/network/rules/model/ProxyConfig.ts';
import { LOAD_CONFIG } from '../testing/proxyLoad.ts';

/** A node whose rules are measured, as kubeadm sets it up. */
export const LAB_CONFIG: ProxyConfig = {
  ...LOAD_CONFIG,
  clusterCIDRs: ['10.244.0.0/16'],
  serviceCIDRs: [],
  nfacct: false,
};

/** A Pod of that node. */
export const LAB_CLIENT: LabClient = {
  inInterface: 'cni0',
  ip: '10.244.1.7',
  port: 41_822,
  gateway: '10.244.1.1',
  nodeIP: '192.168.10.11',
  own: ['127.0.0.1', '10.244.1.1', '192.168.10.11'],
};
