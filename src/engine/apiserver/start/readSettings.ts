import { goQuote } from '../../go/goQuote.ts';
import { keyPairError } from '../../api/certificates/keyPair.ts';
import { CLUSTER_CA, ETCD_CA } from '../../api/certificates/placeholders.ts';
import { readCertificates } from '../../api/certificates/readPem.ts';
import { checkCIDR } from '../../api/meta/ip.ts';
import type { ServerStart } from '../../startup/ServerStart.ts';
import { readAdmission, readEncryption } from './configFiles.ts';
import { parsePortRange } from './flagTable.ts';
import type { ServerSettings } from './ServerSettings.ts';
import { UNKNOWN_AUTHORITY, UNVERIFIED } from '../../api/certificates/goVerify.ts';
import { ETCD_ALERT } from './ServerSettings.ts';

const words = (text: string): readonly string[] => text.split(/\s+/);

/** The admission plugins that are on by default. */
const USUAL_PLUGINS =
  words(`CertificateApproval CertificateSigning CertificateSubjectRestriction ClusterTrustBundleAttest
  DefaultIngressClass DefaultStorageClass DefaultTolerationSeconds JobValidation LimitRanger MutatingAdmissionPolicy
  MutatingAdmissionWebhook NamespaceLifecycle NodeDeclaredFeatureValidator PersistentVolumeClaimResize PodGroupProtection
  PodGroupWorkloadExists PodResizeValidator PodSecurity PodTopologyLabels Priority ResourceQuota RuntimeClass ServiceAccount
  StorageObjectInUseProtection TaintNodesByCondition ValidatingAdmissionPolicy ValidatingAdmissionWebhook`);

/** Those that are off by default: the simulated ones, and the others. */
const OPTIONAL_PLUGINS =
  words(`AlwaysPullImages DenyServiceExternalIPs ExtendedResourceToleration LimitPodHardAntiAffinityTopology
  NamespaceAutoProvision NamespaceExists`);
const OTHER_PLUGINS =
  words(`AlwaysDeny EventRateLimit ImagePolicyWebhook OwnerReferencesPermissionEnforcement
  PodNodeSelector PodTolerationRestriction`);

const PLUGINS = [
  ...USUAL_PLUGINS,
  ...OPTIONAL_PLUGINS,
  ...OTHER_PLUGINS,
  'AlwaysAdmit',
  'NodeRestriction',
];
const MODES = ['AlwaysAllow', 'AlwaysDeny', 'ABAC', 'Webhook', 'RBAC', 'Node'];

/** Flags that kubeadm sets, and whose absence is not simulated. */
const EXPECTED =
  words(`allow-privileged enable-bootstrap-token-auth kubelet-client-certificate kubelet-client-key
  proxy-client-cert-file proxy-client-key-file requestheader-client-ca-file service-cluster-ip-range tls-cert-file`);

/** Flags of files that only have to exist, in the order in which they are read, with the wording of `ServerStart.file`. */
const FILES: Readonly<Record<string, string>> = {
  'requestheader-client-ca-file': '%',
  'token-auth-file': '%',
  'service-account-key-file': '%',
  'audit-policy-file': 'loading audit policy file: failed to read file path "@": %',
  'kubelet-client-certificate': 'problem initializing API group "": %',
  'kubelet-client-key': 'problem initializing API group "": %',
  'proxy-client-cert-file': '%',
  'proxy-client-key-file': '%',
};

type Mistake = readonly [flag: string, error: string];

function modeMistakes({ flags }: ServerStart): readonly Mistake[] {
  const flag = 'authorization-mode';
  const modes = flags.list(flag);
  const lacks = (mode: string, file: string) => modes.includes(mode) && flags.text(file) === '';
  return [
    ...modes.map((mode) => !MODES.includes(mode) && `${goQuote(mode)} is not a valid mode`),
    lacks('ABAC', 'authorization-policy-file') && "ABAC's authorization policy file not passed",
    lacks('Webhook', 'authorization-webhook-config-file') &&
      "Webhook's authorization config file not passed",
    new Set(modes).size < modes.length &&
      `[${modes.map((mode) => goQuote(mode)).join(' ')}] has mode specified more than once`,
  ].flatMap((error) => (error ? [[flag, `${flag} ${error}`] as const] : []));
}

function pluginMistakes({ flags }: ServerStart): readonly Mistake[] {
  const [on, off] = ['enable-admission-plugins', 'disable-admission-plugins'] as const;
  const unknown = [on, off].flatMap((flag) =>
    flags
      .list(flag)
      .filter((name) => !PLUGINS.includes(name))
      .map((name): Mistake => [flag, `${flag} plugin ${goQuote(name)} is unknown`]),
  );
  const both = flags.list(on).filter((name) => flags.list(off).includes(name));
  if (both.length === 0) return unknown;
  return [...unknown, [off, `[${both.sort().join(' ')}] in ${on} and ${off} overlapped`]];
}

/** Models: cmd/kube-apiserver/app/options/validation.go */
function validate(start: ServerStart): void {
  const { flags } = start;
  const lacks = (flag: string): boolean => flags.text(flag) === '';
  const when = (isWrong: boolean, ...mistake: Mistake) => (isWrong ? [mistake] : []);
  const port = flags.number('secure-port');
  const [issuer, signing] = ['service-account-issuer', 'service-account-signing-key-file'] as const;
  const mistakes = [
    ...when(lacks('etcd-servers'), 'etcd-servers', '--etcd-servers must be specified'),
    ...when(
      port < 1 || port > 65_535,
      'secure-port',
      `--secure-port ${port} must be between 1 and 65535, inclusive. It cannot be turned off with 0`,
    ),
    ...when(!flags.has(issuer), issuer, `${issuer} is a required flag`),
    ...when(
      lacks('service-account-key-file'),
      'service-account-key-file',
      'either `--service-account-key-file` or `--service-account-signing-endpoint` must be set',
    ),
    ...modeMistakes(start),
    ...pluginMistakes(start),
    ...when(
      !flags.has(issuer) || lacks(signing),
      signing,
      `--${signing}, --${issuer}, and --api-audiences should be specified together`,
    ),
  ];
  const errors = mistakes.map(([, error]) => error).join(', ');
  if (mistakes[0]) start.fail(mistakes[0][0], 'value', mistakes[1] ? `[${errors}]` : errors);
}

/** Returns the certificate of a pair of flags, if they are given. */
function keyPair(start: ServerStart, [crt, key]: readonly [string, string], wording = '%') {
  const [certificate, secret] = [start.file(crt, wording), start.file(key, wording)];
  if (!start.flags.has(crt) || !start.flags.has(key)) return undefined;
  const error = keyPairError(certificate, secret);
  if (error) start.fail(/key/.test(error) ? key : crt, 'certificate', wording.replace('%', error));
  return readCertificates(certificate)[0];
}

function acceptsCertificates(start: ServerStart): boolean {
  const path = start.flags.text('client-ca-file');
  const authorities = readCertificates(start.file('client-ca-file'));
  if (path !== '' && authorities.length === 0) {
    const error = 'data does not contain any valid RSA or ECDSA certificates';
    start.fail(
      'client-ca-file',
      'file',
      `error loading CA bundle for "client-ca-bundle::${path}": ${error}`,
    );
  }
  return authorities.some(({ subject }) => subject === CLUSTER_CA);
}

function etcdHandshake(start: ServerStart): Pick<ServerSettings, 'etcdHandshake'> {
  const wording = 'error creating storage factory: %';
  const own = keyPair(start, ['etcd-certfile', 'etcd-keyfile'], wording);
  const authorities = readCertificates(start.file('etcd-cafile', wording));
  const failing = (flag: string, error: string) => ({
    etcdHandshake: { flag, value: start.flags.text(flag), error },
  });
  if (!authorities.some(({ subject }) => subject === ETCD_CA)) {
    const error = UNVERIFIED + UNKNOWN_AUTHORITY;
    return failing('etcd-cafile', `transport: authentication handshake failed: ${error}`);
  }
  return own ? {} : failing('etcd-certfile', `${ETCD_ALERT}certificate required`);
}

function unmodelled({ flags }: ServerStart, clientName: string | undefined): readonly string[] {
  const modes = flags.list('authorization-mode');
  const plugins = flags.list('enable-admission-plugins').filter((p) => OTHER_PLUGINS.includes(p));
  return [
    ...plugins.map((name) => `the admission plugin ${name}`),
    ...modes.filter((m) => m === 'ABAC' || m === 'Webhook').map((m) => `the authorizer ${m}`),
    ...(modes.includes('RBAC') || modes.includes('AlwaysAllow')
      ? []
      : ["the loss of the terminal's rights without RBAC"]),
    ...EXPECTED.filter((flag) => !flags.has(flag)).map((flag) => `the absence of --${flag}`),
    ...(clientName === undefined || clientName.endsWith('/CN=kube-apiserver-kubelet-client')
      ? []
      : ['the rights of another user in --kubelet-client-certificate']),
  ];
}

/** Reads the flags and files of kube-apiserver on a machine with the address `ip`. Throws `ProgramExit`. */
export function readSettings(start: ServerStart, ip: string): ServerSettings {
  const { flags, container } = start;
  const range = 'service-cluster-ip-range';
  const bad = flags.list(range).findIndex((cidr) => !checkCIDR(cidr, '', []));
  if (bad >= 0) start.fail(range, 'value', `${range}[${bad}] is not a valid cidr`);
  start.file(
    'service-account-signing-key-file',
    'failed to parse service-account-issuer-key-file: %',
  );
  validate(start);
  const socket = start.listen(ip);
  keyPair(start, ['tls-cert-file', 'tls-private-key-file']);
  const accepts = acceptsCertificates(start);
  const handshake = etcdHandshake(start);
  const encryption = readEncryption(start);
  for (const [flag, wording] of Object.entries(FILES)) start.file(flag, wording);
  const podSecurity = readAdmission(start);
  const client = keyPair(
    start,
    ['kubelet-client-certificate', 'kubelet-client-key'],
    FILES['kubelet-client-key'],
  );
  const features = unmodelled(start, client?.subject);
  if (features.length > 0) container.notModelled(features.join(', '));
  const modes = flags.list('authorization-mode');
  const seconds = (taint: string): number => flags.number(`default-${taint}-toleration-seconds`);
  const enabled = flags.list('enable-admission-plugins');
  const enabledPlugins = OPTIONAL_PLUGINS.filter((name) => enabled.includes(name));
  return {
    socket,
    advertised: flags.text('advertise-address'),
    etcdServers: flags.list('etcd-servers'),
    ...handshake,
    modes,
    allowsAnonymous: flags.isOn('anonymous-auth') && !modes.includes('AlwaysAllow'),
    acceptsCertificates: accepts,
    disabledPlugins: flags.list('disable-admission-plugins'),
    ...(enabledPlugins.length > 0 && { enabledPlugins }),
    ...(!enabled.includes('NodeRestriction') && { lacksNodeRestriction: true }),
    ...(flags.isOn('enable-aggregator-routing') && { routesToEndpoints: true }),
    ...(encryption && { encryption }),
    ...(podSecurity && { podSecurity }),
    nodePorts: parsePortRange(flags.text('service-node-port-range')) as readonly [number, number],
    tolerationSeconds: [seconds('not-ready'), seconds('unreachable')],
  };
}
