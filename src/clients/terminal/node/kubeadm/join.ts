import { TOKEN_PATTERN } from '../../../../engine/api/helpers/bootstrapToken.ts';
import {
  BOOTSTRAP_KUBECONFIG,
  KUBELET_KUBECONFIG,
  PKI_FOLDER,
} from '../../../../engine/api/nodePaths.ts';
import { fileOf, PRIVATE } from '../../../../engine/bootstrap/files/FileSet.ts';
import { kubeconfigText } from '../../../../engine/bootstrap/files/kubeconfigFiles.ts';
import { MINUTE, MS } from '../../../../engine/sim/time.ts';
import type { Json } from '../../../kubectl/print/read.ts';
import { isTrue, textAt, textsAt, valueAt } from '../../../kubectl/print/read.ts';
import { minorOf } from '../releases.ts';
import { ADMIN_KUBECONFIG, Api } from './Api.ts';
import type { Command } from './Command.ts';
import type { CommandLine } from './CommandLine.ts';
import { checkOwnValues, readConfigFile } from './configFile.ts';
import { fetchConfiguration, fetchKubeletConfig, settingsOf } from './configuration.ts';
import {
  kubeconfigsOf,
  markControlPlane,
  waitForControlPlane,
  writeCertificates,
  writeKubeconfigs,
  writeManifests,
} from './controlPlanePhases.ts';
import type { Invitation } from './discovery.ts';
import { discover } from './discovery.ts';
import { EtcdMembers } from './EtcdMembers.ts';
import { pullImages } from './images.ts';
import { CONTROL_PLANE_JOINED, unfitForControlPlane, WORKER_JOINED } from './instructions.ts';
import { fail, wrapped } from './KubeadmError.ts';
import type { KubeadmRun } from './KubeadmRun.ts';
import { startKubelet, waitForKubelet } from './kubeletPhases.ts';
import { controlPlaneFindings, filesInTheWay, isReady, judge, nodeFindings } from './preflight.ts';
import {
  checkCertificateKey,
  downloadCertificates,
  missingSharedFile,
} from './sharedCertificates.ts';
import { manifestsOf } from './staticPods.ts';

const AUTHORITY = `${PKI_FOLDER}/ca.crt`;
const TLS_BOOTSTRAP = { timeoutUs: 5 * MINUTE, intervalUs: 500 * MS };

/** What `join` was given, by flags or in a file. */
interface Plan extends Invitation {
  /** The JoinConfiguration. */
  readonly node: Json;
  readonly tlsToken: string;
  readonly isControlPlane: boolean;
  readonly certificateKey: string;
  readonly ignored: readonly string[];
}

/** What the machine has learned from the cluster. */
interface Learned {
  /** The client of the bootstrap token, and its kubeconfig. */
  readonly api: Api;
  readonly kubeconfig: string;
  readonly authority: string;
  readonly cluster: Json;
  readonly kubelet: Json;
}

function mistakesOf({ address, token, tlsToken, hashes }: Plan, skipsHashes: boolean): string[] {
  const at = 'discovery.bootstrapToken';
  const invalid = (field: string, value: string, why: string) =>
    `${field}: Invalid value: "${value}": ${why}`;
  if (!address && !token) return [invalid('discovery', '', 'bootstrapToken or file must be set')];
  const unsafe =
    'using token-based discovery without caCertHashes can be unsafe. Set unsafeSkipCAVerification as true in your kubeadm config file or pass --discovery-token-unsafe-skip-ca-verification flag to continue';
  const noPort = `${address && `address ${address}: `}missing port in address`;
  return [
    address ? [] : `${at}: Required value: APIServerEndpoint is not set`,
    hashes.length > 0 || skipsHashes ? [] : invalid(`${at}.caCertHashes`, '', unsafe),
    TOKEN_PATTERN.test(token)
      ? []
      : invalid(`${at}.token`, token, 'the bootstrap token is invalid'),
    address.includes(':') ? [] : invalid(`${at}.apiServerEndpoint`, address, noPort),
    /^\w+:\/\//.test(address)
      ? invalid(
          `${at}.apiServerEndpoint`,
          address,
          `address ${address}: too many colons in address`,
        )
      : [],
    TOKEN_PATTERN.test(tlsToken)
      ? []
      : invalid('discovery.tlsBootstrapToken', tlsToken, 'the bootstrap token is invalid'),
  ].flat();
}

function planOf(run: KubeadmRun, line: CommandLine): Plan {
  const node = readConfigFile(run, line)['JoinConfiguration'] ?? {};
  checkOwnValues(run, line, node, 'controlPlane.localAPIEndpoint.advertiseAddress');
  const at = 'discovery.bootstrapToken';
  const token = line.text('discovery-token') ?? line.text('token') ?? textAt(node, `${at}.token`);
  const ownToken = textAt(node, 'discovery.tlsBootstrapToken') || token;
  const plan = {
    node,
    token,
    address: line.operands[0] ?? textAt(node, `${at}.apiServerEndpoint`),
    hashes: [...line.list('discovery-token-ca-cert-hash'), ...textsAt(node, `${at}.caCertHashes`)],
    tlsToken: line.text('tls-bootstrap-token') ?? line.text('token') ?? ownToken,
    isControlPlane: line.isOn('control-plane') || Boolean(valueAt(node, 'controlPlane')),
    certificateKey: line.text('certificate-key') ?? textAt(node, 'controlPlane.certificateKey'),
    ignored: [
      ...line.list('ignore-preflight-errors'),
      ...textsAt(node, 'nodeRegistration.ignorePreflightErrors'),
    ],
  };
  if (line.operands.length > 1) fail(`accepts at most 1 arg(s), received ${line.operands.length}`);
  const skipsHashes =
    line.isOn('discovery-token-unsafe-skip-ca-verification') ||
    isTrue(node, `${at}.unsafeSkipCAVerification`);
  const mistakes = mistakesOf(plan, skipsHashes);
  if (mistakes.length > 0) fail(mistakes.length > 1 ? `[${mistakes.join(', ')}]` : mistakes[0]!);
  if (plan.isControlPlane) checkCertificateKey(plan.certificateKey, 'controlPlane.certificateKey');
  else if (plan.certificateKey)
    run.warn(
      'join.go:402',
      '[preflight] WARNING: --control-plane is also required when passing control-plane related flags such as [certificate-key, apiserver-advertise-address, apiserver-bind-port]',
    );
  return plan;
}

async function learn(run: KubeadmRun, plan: Plan): Promise<Learned> {
  await run.mark('discovery');
  const { server, authority } = await wrapped(
    "couldn't validate the identity of the API Server",
    () => discover(run, plan),
  );
  const kubeconfig = kubeconfigText(server, authority, 'tls-bootstrap-token-user', {
    token: plan.tlsToken,
  });
  const api = Api.of(run, BOOTSTRAP_KUBECONFIG, kubeconfig);
  return wrapped('unable to fetch the kubeadm-config ConfigMap', async () => {
    const cluster = await fetchConfiguration(run, api, 'preflight');
    const { version } = settingsOf(cluster);
    const oldest = minorOf(run.version) - 1;
    if (minorOf(version) < oldest)
      fail(
        `this version of kubeadm only supports deploying clusters with the control plane version >= 1.${oldest}.0. Current version: ${version}`,
      );
    return { api, kubeconfig, authority, cluster, kubelet: await fetchKubeletConfig(api) };
  });
}

async function preflight(run: KubeadmRun, plan: Plan): Promise<Learned> {
  const { isControlPlane, ignored } = plan;
  run.say('preflight', 'Running pre-flight checks');
  const findings = [
    ...filesInTheWay(run, [KUBELET_KUBECONFIG, BOOTSTRAP_KUBECONFIG]),
    ...nodeFindings(run),
    ...filesInTheWay(run, isControlPlane ? [] : [AUTHORITY]),
  ];
  judge(run, findings, ignored);
  const learned = await learn(run, plan);
  if (!isControlPlane) return learned;
  const { endpoint, version } = settingsOf(learned.cluster);
  const missing = plan.certificateKey ? undefined : missingSharedFile(run);
  if (!endpoint)
    fail(
      unfitForControlPlane(
        "unable to add a new control plane instance to a cluster that doesn't have a stable controlPlaneEndpoint address",
      ),
    );
  if (missing)
    fail(
      unfitForControlPlane(
        `failure loading the shared file ${missing}: open ${missing}: no such file or directory`,
      ),
    );
  run.say(
    'preflight',
    'Running pre-flight checks before initializing the new control plane instance',
  );
  judge(run, controlPlaneFindings(run, []), ignored);
  await pullImages(run, 'preflight', version, ignored);
  return learned;
}

async function prepareControlPlane(run: KubeadmRun, plan: Plan, { api, cluster }: Learned) {
  const phase = 'control-plane-prepare';
  if (plan.certificateKey)
    await run.phase(`${phase}/download-certs`, () =>
      downloadCertificates(run, api, plan.certificateKey),
    );
  await run.phase(`${phase}/certs`, () => writeCertificates(run, cluster), {
    role: 'control-plane',
  });
  await run.phase(`${phase}/kubeconfig`, () => {
    run.say('kubeconfig', 'Generating kubeconfig files');
    return writeKubeconfigs(run, kubeconfigsOf(run, cluster, false));
  });
  await run.phase(`${phase}/control-plane`, () => writeManifests(run, manifestsOf(run, cluster)));
  await run.phase('check-etcd', async () => {
    run.say('check-etcd', 'Checking that the etcd cluster is healthy');
    await (await EtcdMembers.find(run, Api.of(run, ADMIN_KUBECONFIG))).checkHealth();
  });
}

async function startBootstrap(run: KubeadmRun, plan: Plan, learned: Learned): Promise<void> {
  const { name } = run.machine;
  await run.write({ [BOOTSTRAP_KUBECONFIG]: fileOf(learned.kubeconfig, run.now, PRIVATE) });
  await run.writeMissing({ [AUTHORITY]: fileOf(learned.authority, run.now) });
  const old = await wrapped(`cannot get Node "${name}"`, () =>
    learned.api.find(`/api/v1/nodes/${name}`),
  );
  if (old && isReady(old))
    fail(
      `a Node with name "${name}" and status "Ready" already exists in the cluster. You must delete the existing Node or change the name of this new joining Node`,
    );
  if (!plan.isControlPlane) await run.mark('kubelet-config', { role: 'worker' });
  await startKubelet(run, learned.kubelet, plan.node, !plan.isControlPlane);
}

async function waitForBootstrap(run: KubeadmRun): Promise<void> {
  await waitForKubelet(run);
  run.say('kubelet-start', 'Waiting for the kubelet to perform the TLS Bootstrap');
  await wrapped('failed while waiting for TLS bootstrap', () =>
    run.poll(
      TLS_BOOTSTRAP,
      () =>
        run.disk.has(KUBELET_KUBECONFIG) ||
        fail('the kubelet has no certificate; see kubectl get csr'),
    ),
  );
  await run.disk.remove([BOOTSTRAP_KUBECONFIG]);
}

async function join(run: KubeadmRun, plan: Plan): Promise<void> {
  await run.mark('preflight');
  const learned = await wrapped('error execution phase preflight', () => preflight(run, plan));
  const admin = (): Api => Api.of(run, ADMIN_KUBECONFIG);
  if (plan.isControlPlane) await prepareControlPlane(run, plan, learned);
  await run.phase('kubelet-start', () => startBootstrap(run, plan, learned));
  if (plan.isControlPlane) {
    await run.phase('etcd-join', () =>
      wrapped('error creating local etcd static pod manifest file', async () =>
        (await EtcdMembers.find(run, admin())).join(learned.cluster),
      ),
    );
  }
  await run.phase('kubelet-wait-bootstrap', () => waitForBootstrap(run));
  if (!plan.isControlPlane) return run.node.out(WORKER_JOINED);
  await run.phase('control-plane-join/mark-control-plane', () =>
    markControlPlane(run, admin(), plan.node),
  );
  await run.phase('wait-control-plane', () => waitForControlPlane(run, admin()));
  run.node.out(CONTROL_PLANE_JOINED);
}

/** `kubeadm join`. Models: cmd/kubeadm/app/cmd/phases/join */
export const JOIN: Command = {
  modelled: `token discovery-token tls-bootstrap-token discovery-token-ca-cert-hash:l config
discovery-token-unsafe-skip-ca-verification:b control-plane:b certificate-key node-name cri-socket
apiserver-advertise-address apiserver-bind-port:i ignore-preflight-errors:l`,
  others: 'discovery-file dry-run:b patches skip-phases',
  run(run, line) {
    const plan = planOf(run, line);
    return run.as(plan.isControlPlane ? 'join-control-plane' : 'join', () => join(run, plan));
  },
};
