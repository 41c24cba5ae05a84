import { humanDuration } from '../../../../engine/api/meta/humanDuration.ts';
import { PKI_FOLDER } from '../../../../engine/api/nodePaths.ts';
import { AUTHORITIES, CERTIFICATES } from '../../../../engine/bootstrap/files/certificateFiles.ts';
import { formatTime } from '../../../../engine/shell/text/formatTime.ts';
import type { Json } from '../../../kubectl/print/read.ts';
import { textAt } from '../../../kubectl/print/read.ts';
import { ADMIN_KUBECONFIG, Api, SYSTEM } from './Api.ts';
import type { Command } from './Command.ts';
import type { CommandLine } from './CommandLine.ts';
import { readConfigFile } from './configFile.ts';
import { yamlMap } from './configuration.ts';
import { fail, KubeadmError } from './KubeadmError.ts';
import type { KubeadmRun } from './KubeadmRun.ts';
import { readCertificate } from './readCertificate.ts';
import { authorityOf, isExternal, renew } from './renewal.ts';
import { table } from './table.ts';

const CONFIG_PATH = `${SYSTEM}/configmaps/kubeadm-config`;
const EMBEDDED = 'embedded in the kubeconfig file for the';

/** How kubeadm's output describes each certificate. */
const PURPOSES: Readonly<Record<string, string>> = {
  'admin.conf': `${EMBEDDED} admin to use and for kubeadm itself`,
  apiserver: 'for serving the Kubernetes API',
  'apiserver-etcd-client': 'the apiserver uses to access etcd',
  'apiserver-kubelet-client': 'for the API server to connect to kubelet',
  'controller-manager.conf': `${EMBEDDED} controller manager to use`,
  'etcd-healthcheck-client': 'for liveness probes to healthcheck etcd',
  'etcd-peer': 'for etcd nodes to communicate with each other',
  'etcd-server': 'for serving etcd',
  'front-proxy-client': 'for the front proxy client',
  'scheduler.conf': `${EMBEDDED} scheduler manager to use`,
  'super-admin.conf': `${EMBEDDED} super-admin`,
};

const DONE =
  '\nDone renewing certificates. You must restart the kube-apiserver, kube-controller-manager, kube-scheduler and etcd, so that they can use the new certificates.\n';

/** Returns the value of some work, or undefined when it ends with an error of kubeadm. */
async function attempted<T>(work: () => T | Promise<T>): Promise<T | undefined> {
  try {
    return await work();
  } catch (error) {
    if (error instanceof KubeadmError) return undefined;
    throw error;
  }
}

/** Returns the ClusterConfiguration of `--config`, of the cluster, or else an empty one. */
async function configurationOf(run: KubeadmRun, line: CommandLine, tag: string): Promise<Json> {
  line.expect('cert-dir', PKI_FOLDER);
  if (line.operands[0]) fail(`unknown command "${line.operands[0]}" for "kubeadm certs ${tag}"`);
  if (line.text('config')) return readConfigFile(run, line)['ClusterConfiguration'] ?? {};
  const api = await attempted(() => Api.of(run, line.text('kubeconfig') ?? ADMIN_KUBECONFIG));
  if (!api) return {};
  run.say(
    tag,
    'Reading configuration from the "kubeadm-config" ConfigMap in namespace "kube-system"...',
    "Use 'kubeadm init phase upload-config kubeadm --config your-config-file' to re-upload it.",
  );
  let cluster: Json | undefined;
  await run.as('token', async () => {
    cluster = await attempted(async () => {
      const map = await api.once({ method: 'GET', path: CONFIG_PATH });
      return yamlMap(textAt(map, 'data.ClusterConfiguration'));
    });
  });
  if (!cluster)
    run.say(
      tag,
      'Error reading configuration from the Cluster. Falling back to default configuration',
    );
  run.node.out('\n');
  return cluster ?? {};
}

async function checkExpiration(run: KubeadmRun, line: CommandLine): Promise<void> {
  await configurationOf(run, line, 'check-expiration');
  const row = (name: string, ...authority: readonly string[]): readonly string[] => {
    const until = readCertificate(run, name)?.until;
    if (until === undefined) return [`!MISSING! ${name}`, '', '', '', ...authority.map(() => '')];
    const rest = humanDuration(until - run.now);
    const external = isExternal(run, authority[0] ?? name) ? 'yes' : 'no';
    return [name, formatTime('%b %d, %Y %R UTC', until), rest, ...authority, external.padEnd(8)];
  };
  const rows = [
    ['CERTIFICATE', 'EXPIRES', 'RESIDUAL TIME', 'CERTIFICATE AUTHORITY', 'EXTERNALLY MANAGED'],
    ...CERTIFICATES.map(([name, authority]) => row(name, authority)),
    [],
    ['CERTIFICATE AUTHORITY', 'EXPIRES', 'RESIDUAL TIME', 'EXTERNALLY MANAGED'],
    ...Object.keys(AUTHORITIES).map((name) => row(name)),
  ];
  run.node.out(table(rows));
}

function renewing(names: readonly string[], last = ''): Command {
  return {
    modelled: 'cert-dir config kubeconfig',
    async run(run, line) {
      const cluster = await configurationOf(run, line, 'renew');
      for (const name of names) {
        const what = `certificate ${PURPOSES[name]}`;
        const authority = authorityOf(name).replace(/^etcd-/, 'etcd/');
        const lines = {
          missing: `MISSING! ${what}`,
          external: `Detected external ${authority}, ${what} can't be renewed`,
          renewed: `${what} renewed`,
        };
        run.node.out(`${lines[await renew(run, name, cluster)]}\n`);
      }
      run.node.out(last);
    },
  };
}

const NAMES = CERTIFICATES.map(([name]) => name);

/** `kubeadm certs check-expiration` and `renew`. Models: cmd/kubeadm/app/cmd/certs.go */
export const CERTS_COMMANDS: Readonly<Record<string, Command>> = {
  'certs check-expiration': {
    modelled: 'cert-dir config kubeconfig',
    others: 'output allow-missing-template-keys:b show-managed-fields:b',
    run: checkExpiration,
  },
  'certs renew all': renewing(NAMES, DONE),
  ...Object.fromEntries(NAMES.map((name) => [`certs renew ${name}`, renewing([name])])),
};
