import { API_PORT } from '../../../../engine/api/kubeconfig/clusterEndpoint.ts';
import { PKI_FOLDER, RUNTIME_ENDPOINT } from '../../../../engine/api/nodePaths.ts';
import { NODE_TOKEN_GROUP } from '../../../../engine/api/kubeadm/joinManifests.ts';
import { goYaml } from '../../../../engine/go/yaml/goYaml.ts';
import { minorOf } from '../releases.ts';
import type { Command } from './Command.ts';
import { CONFIG_VERSION } from './configFile.ts';
import { clusterConfiguration } from './configuration.ts';
import type { KubeadmRun } from './KubeadmRun.ts';

/** The token that kubeadm prints in place of a random one. */
const TOKEN = 'abcdef.0123456789abcdef';

function nodeConfiguration(kind: string, name: string, own: object): string {
  const nodeRegistration = {
    criSocket: RUNTIME_ENDPOINT,
    imagePullPolicy: 'IfNotPresent',
    imagePullSerial: true,
    name,
    taints: null,
  };
  const timeouts = {
    controlPlaneComponentHealthCheck: '4m0s',
    discovery: '5m0s',
    etcdAPICall: '2m0s',
    kubeletHealthCheck: '4m0s',
    kubernetesAPICall: '1m0s',
    tlsBootstrap: '5m0s',
    upgradeManifests: '5m0s',
  };
  return goYaml({ apiVersion: CONFIG_VERSION, kind, nodeRegistration, timeouts, ...own });
}

function printInit({ node, version }: KubeadmRun): void {
  const usages = ['signing', 'authentication'];
  const init = nodeConfiguration('InitConfiguration', 'node', {
    bootstrapTokens: [{ groups: [NODE_TOKEN_GROUP], token: TOKEN, ttl: '24h0m0s', usages }],
    localAPIEndpoint: { advertiseAddress: '1.2.3.4', bindPort: API_PORT },
  });
  const settings = { version: `1.${minorOf(version)}.0`, endpoint: '', podSubnet: '' };
  node.out(`${init}---\n${goYaml(clusterConfiguration(settings))}`);
}

function printJoin({ node, machine }: KubeadmRun): void {
  const apiServerEndpoint = `kube-apiserver:${API_PORT}`;
  const bootstrapToken = { apiServerEndpoint, token: TOKEN, unsafeSkipCAVerification: true };
  const discovery = { bootstrapToken, tlsBootstrapToken: TOKEN };
  const own = { caCertPath: `${PKI_FOLDER}/ca.crt`, discovery };
  node.out(nodeConfiguration('JoinConfiguration', machine.name, own));
}

/** The commands that print a file for `--config`. */
export const DEFAULTS_COMMANDS: Readonly<Record<string, Command>> = {
  'config print init-defaults': { modelled: '', others: 'component-configs', run: printInit },
  'config print join-defaults': { modelled: '', run: printJoin },
};
