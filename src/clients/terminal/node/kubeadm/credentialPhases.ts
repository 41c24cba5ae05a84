import { fromPem } from '../../../../engine/api/certificates/placeholders.ts';
import { keyPairError } from '../../../../engine/api/certificates/keyPair.ts';
import { dateError } from '../../../../engine/api/certificates/goVerify.ts';
import { ENDPOINT_IP } from '../../../../engine/api/kubeconfig/clusterEndpoint.ts';
import { KUBERNETES_FOLDER, PKI_FOLDER } from '../../../../engine/api/nodePaths.ts';
import {
  CERTIFICATES,
  certificateFiles,
  pairFiles,
  pairPath,
} from '../../../../engine/bootstrap/files/certificateFiles.ts';
import { fileOf, PRIVATE } from '../../../../engine/bootstrap/files/FileSet.ts';
import { kubeconfigText } from '../../../../engine/bootstrap/files/kubeconfigFiles.ts';
import { NotModelled } from '../../../../engine/shell/ToolError.ts';
import { goDuration } from '../../../../engine/go/duration.ts';
import type { Json } from '../../../kubectl/print/read.ts';
import { textAt, textsAt } from '../../../kubectl/print/read.ts';
import { adminApi } from './adminApi.ts';
import { SYSTEM } from './Api.ts';
import type { Command } from './Command.ts';
import type { CommandLine } from './CommandLine.ts';
import { checkOwnValues, readConfigFile } from './configFile.ts';
import { endpointUrl, overlaid, validityOf, yamlMap } from './configuration.ts';
import { setupOf } from './controlPlanePhases.ts';
import { fail, wrapped } from './KubeadmError.ts';
import type { KubeadmRun } from './KubeadmRun.ts';
import { readCertificate } from './readCertificate.ts';
import { authorityOf, embedded, issue, loadAuthority } from './renewal.ts';

/** The pairs in the order of the phase, each authority before its certificates. */
export const PAIRS =
  `ca apiserver apiserver-kubelet-client front-proxy-ca front-proxy-client etcd-ca
etcd-server etcd-peer etcd-healthcheck-client apiserver-etcd-client`.split(/\s/);

/** The kubeconfigs of a control-plane node, without `.conf`. */
export const KUBECONFIGS = ['admin', 'super-admin', 'kubelet', 'controller-manager', 'scheduler'];

const FLAGS =
  'config cert-dir control-plane-endpoint apiserver-advertise-address kubernetes-version';

/** A single phase reads its flags and `--config`, and not the cluster's configuration. */
function givenCluster(run: KubeadmRun, line: CommandLine): Json {
  const { ClusterConfiguration: given = {}, InitConfiguration: node = {} } = readConfigFile(
    run,
    line,
  );
  line.expect('cert-dir', PKI_FOLDER);
  checkOwnValues(run, line, node, 'localAPIEndpoint.advertiseAddress');
  const names = line.list('apiserver-cert-extra-sans');
  return overlaid(given, {
    controlPlaneEndpoint: line.text('control-plane-endpoint'),
    ...(names.length > 0 && { apiServer: { certSANs: names } }),
  });
}

/** Returns the names for the API server's certificate. The load balancer's address must be given where the cluster uses it. */
function servedNames(run: KubeadmRun, cluster: Json, usual: readonly string[]): readonly string[] {
  const given = [
    textAt(cluster, 'controlPlaneEndpoint'),
    ...textsAt(cluster, 'apiServer.certSANs'),
  ];
  const isUsed = run.disk.text(`${KUBERNETES_FOLDER}/kubelet.conf`)?.includes(`//${ENDPOINT_IP}:`);
  if (!isUsed || given.some((host) => host.split(':')[0] === ENDPOINT_IP)) return usual;
  run.node.err(
    `hint: the certificate does not cover the cluster endpoint ${ENDPOINT_IP}. To include it, add --control-plane-endpoint=${ENDPOINT_IP}:6443\n`,
  );
  return usual.filter((name) => name !== `IP:${ENDPOINT_IP}`);
}

/** Throws for files that kubeadm neither uses nor replaces. */
function checkExisting(run: KubeadmRun, name: string, base: string): void {
  const path = pairPath(name);
  const lost = ['crt', 'key'].find((end) => !run.disk.has(`${path}.${end}`));
  if (lost) {
    const file = `${path}.${lost}`;
    const what = lost === 'crt' ? 'certificate' : 'private key';
    fail(
      `failure loading ${base} certificate: couldn't load the ${what} file ${file}: open ${file}: no such file or directory`,
    );
  }
  const expired = dateError(readCertificate(run, name)!, run.now);
  if (expired) fail(`certificate ${base} is not signed by the corresponding CA: ${expired}`);
  if (keyPairError(run.disk.text(`${path}.crt`)!, run.disk.text(`${path}.key`)!))
    run.node.err(
      `hint: ${path}.key does not match its certificate, and kubeadm does not check for this. Restore the matching key, or regenerate both files\n`,
    );
}

async function writePair(run: KubeadmRun, name: string, cluster: Json): Promise<void> {
  const [path, base] = [pairPath(name), name.replace(/^etcd-/, 'etcd/')];
  const exists = run.disk.has(`${path}.crt`) || run.disk.has(`${path}.key`);
  if (name.endsWith('ca')) {
    if (!exists)
      throw new NotModelled(`making the authority ${base} outside of a whole "kubeadm init"`);
    return run.say('certs', `Using existing ${base} certificate authority`);
  }
  if (exists) {
    checkExisting(run, name, base);
    return run.say('certs', `Using existing ${base} certificate and key on disk`);
  }
  loadAuthority(run, authorityOf(name));
  const usual = certificateFiles(setupOf(run, cluster))[`${path}.crt`]!.text;
  const { subject = '', names: all = [] } = fromPem('CERTIFICATE', usual)!;
  const names = name === 'apiserver' ? servedNames(run, cluster, all) : all;
  run.say('certs', `Generating "${base}" certificate and key`);
  const ofType = (type: string) => names.flatMap((n) => n.split(`${type}:`).slice(1));
  if (names.length > 0) {
    const listed = `DNS names [${ofType('DNS').sort().join(' ')}] and IPs [${ofType('IP').join(' ')}]`;
    run.say('certs', `${base} serving cert is signed for ${listed}`);
  }
  const pair = issue(run, authorityOf(name), { subject, names }, validityOf(cluster));
  await run.write(pairFiles(path, pair, run.now));
}

function userConfig(run: KubeadmRun, server: string, subject: string, validUs: number): string {
  const user = embedded(issue(run, 'ca', { subject }, validUs));
  const authority = run.disk.text(`${PKI_FOLDER}/ca.crt`)!;
  return kubeconfigText(server, authority, subject.split('/CN=')[1]!, user);
}

/** Returns the server and the user of one of `KUBECONFIGS`. */
export function kubeconfigIdentity({ machine }: KubeadmRun, name: string, cluster: Json) {
  const subject =
    CERTIFICATES.find(([own]) => own === `${name}.conf`)?.[2] ??
    `/O=system:nodes/CN=system:node:${machine.name}`;
  return { subject, server: endpointUrl(/admin|kubelet/.test(name) ? cluster : {}, machine.ip) };
}

async function writeKubeconfig(run: KubeadmRun, name: string, cluster: Json): Promise<void> {
  const path = `${KUBERNETES_FOLDER}/${name}.conf`;
  if (run.disk.has(path)) return run.say('kubeconfig', `Using existing kubeconfig file: "${path}"`);
  const { server, subject } = kubeconfigIdentity(run, name, cluster);
  const text = userConfig(run, server, subject, validityOf(cluster));
  run.say('kubeconfig', `Writing "${name}.conf" kubeconfig file`);
  await run.write({ [path]: fileOf(text, run.now, PRIVATE) });
}

/** Returns the commands of a phase: one for each of its parts, and `all`. */
function phaseCommands(
  phase: 'certs' | 'kubeconfig',
  parts: readonly string[],
  write: (run: KubeadmRun, name: string, cluster: Json) => Promise<void>,
): readonly (readonly [string, Command])[] {
  const isCerts = phase === 'certs';
  const command = (names: readonly string[]): Command => ({
    modelled: `${FLAGS} ${isCerts ? 'apiserver-cert-extra-sans:l' : 'node-name apiserver-bind-port:i'}`,
    others: `dry-run:b ${isCerts ? 'service-cidr service-dns-domain kubeconfig' : 'kubeconfig-dir'}`,
    async run(run, line) {
      const cluster = givenCluster(run, line);
      const isAll = names.length > 1;
      const folder = isCerts
        ? `certificateDir folder "${PKI_FOLDER}"`
        : `kubeconfig folder "${KUBERNETES_FOLDER}"`;
      if (isAll) run.say(phase, `Using ${folder}`);
      for (const name of names)
        await wrapped(`error execution phase ${phase}/${name}`, () => write(run, name, cluster));
      if (!isAll || !isCerts) return;
      if (!run.disk.has(`${PKI_FOLDER}/sa.key`))
        throw new NotModelled('a new key for ServiceAccounts');
      run.say(phase, 'Using the existing "sa" key');
    },
  });
  return [...parts.map((part) => [part, [part]] as const), ['all', parts] as const].map(
    ([part, names]) => [`init phase ${phase} ${part}`, command(names)],
  );
}

async function clusterOf(run: KubeadmRun, line: CommandLine): Promise<Json> {
  if (line.text('config')) return readConfigFile(run, line)['ClusterConfiguration'] ?? {};
  let cluster: Json = {};
  await run.as('token', async () => {
    const map = await (await adminApi(run, line)).get(`${SYSTEM}/configmaps/kubeadm-config`);
    cluster = yamlMap(textAt(map, 'data.ClusterConfiguration'));
  });
  return cluster;
}

const USER: Command = {
  modelled: 'client-name org:l validity-period:d config',
  others: 'token',
  async run(run, line) {
    const name = line.text('client-name') ?? fail('required flag(s) "client-name" not set');
    const cluster = await clusterOf(run, line);
    const subject = `${line
      .list('org')
      .map((org) => `/O=${org}`)
      .join('')}/CN=${name}`;
    const validUs = goDuration(line.text('validity-period') ?? '') ?? validityOf(cluster);
    run.node.out(userConfig(run, endpointUrl(cluster, run.machine.ip), subject, validUs));
  },
};

/** The commands that write a lost certificate or kubeconfig anew, or one for a user. */
export const CREDENTIAL_COMMANDS: Readonly<Record<string, Command>> = {
  ...Object.fromEntries(phaseCommands('certs', PAIRS, writePair)),
  ...Object.fromEntries(phaseCommands('kubeconfig', KUBECONFIGS, writeKubeconfig)),
  'kubeconfig user': USER,
};
