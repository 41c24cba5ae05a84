import { goDuration } from '../../go/duration.ts';
import { goBool } from '../../go/flags.ts';
import { CLUSTER_CA, fromPem } from '../../api/certificates/placeholders.ts';
import type { MachineConfig } from '../../api/ClusterConfig.ts';
import type { FindMachine } from '../../api/kubeconfig/reachServer.ts';
import { isKubeletLabel } from '../../api/kubeletDefaults.ts';
import { compareQuantities, milliValue } from '../../api/quantity.ts';
import { isRuntimeEndpoint, runtimeError } from '../../api/runtimeEndpoint.ts';
import { MINUTE, MS } from '../../sim/time.ts';
import type { CauseKind } from '../../startup/ProgramFailure.ts';
import { capacityOf, reservationOf } from '../allocatable.ts';
import { readCredentials } from './credentials.ts';
import { parseTaint } from '../../api/helpers/taintSpec.ts';
import type { KubeletSettings } from './KubeletSettings.ts';
import { DEFAULT_EVICTION } from './KubeletSettings.ts';
import { readReserved, readThresholds } from './reservations.ts';
import type { Startup } from './Startup.ts';
import { validateConfiguration, validateFlags } from './validateSettings.ts';
import { sloppyIP } from '../../go/ip.ts';
import { dottedSysctl } from '../../api/core/pod/safeSysctls.ts';

/** What a kubelet finds around it at its start. */
interface Surroundings {
  readonly machine: MachineConfig;
  readonly version: string;
  readonly find: FindMachine;
  readonly isRuntimeUp: boolean;
}

const CLIENT_CA = 'authentication.x509.clientCAFile';
const ENDPOINT = 'containerRuntimeEndpoint';

/** Shorter intervals of status updates are reported as not modelled. */
const UPDATE_US_MIN = 100 * MS;

function failRun(start: Startup, kind: CauseKind, name: string, error: string): never {
  return start.fail(kind, `failed to run Kubelet: ${error}`, start.place(name));
}

/** Models: cmd/kubelet/app/auth.go BuildAuth */
function checkAuthentication(start: Startup, isStandalone: boolean): void {
  const path = start.text(CLIENT_CA);
  const pem = start.host.text(path);
  if (path !== '' && pem === undefined)
    failRun(start, 'file', CLIENT_CA, `open ${path}: no such file or directory`);
  if (path !== '' && !fromPem('CERTIFICATE', pem!)) {
    const cause = 'data does not contain any valid RSA or ECDSA certificates';
    failRun(start, 'certificate', CLIENT_CA, cause);
  }
  const usesWebhook = start.has('config') && goBool(start.text('authentication.webhook.enabled'));
  if (isStandalone && usesWebhook)
    failRun(start, 'flag', 'kubeconfig', 'no client provided, cannot use webhook authentication');
  const mode = start.text('authorization.mode');
  if (mode !== 'Webhook' && mode !== 'AlwaysAllow')
    failRun(start, 'value', 'authorization.mode', `unknown authorization mode ${mode}`);
}

function checkRuntime(start: Startup, isUp: boolean): void {
  const endpoint = start.text(ENDPOINT);
  if (!isRuntimeEndpoint(endpoint)) failRun(start, 'address', ENDPOINT, runtimeError(endpoint));
  if (!isUp) start.fail('dependency', `failed to run Kubelet: ${runtimeError(endpoint)}`, {});
}

/** Models: pkg/kubelet/cm validateNodeAllocatable */
function checkReservation(start: Startup, machine: MachineConfig, settings: KubeletSettings): void {
  const capacity = capacityOf({ ...machine, settings });
  for (const [name, amount] of Object.entries(reservationOf({ ...machine, settings }))) {
    if (compareQuantities(amount, capacity[name]!) <= 0) continue;
    const key = ['kubeReserved', 'systemReserved'].find((k) => name in start.map(k));
    const sizes = `has a reservation of ${amount} but capacity of ${capacity[name]}`;
    const error = `invalid Node Allocatable configuration. Resource "${name}" ${sizes}. Expected capacity >= reservation.`;
    failRun(start, 'value', key ?? 'evictionHard', error);
  }
}

/** Models: pkg/kubelet/sysctl NewAllowlist */
function unsafeSysctls(start: Startup): Pick<KubeletSettings, 'allowedUnsafeSysctls'> {
  const key = 'allowedUnsafeSysctls';
  const names = start.list(key).map(dottedSysctl);
  const wrong = names.find(
    (name) => !/^(?:kernel\.(?:shm|msg|sem$)|fs\.mqueue\.|net\.)/.test(name),
  );
  if (wrong !== undefined) {
    const what = wrong.endsWith('*') ? `sysctls "${wrong}" are` : `sysctl "${wrong}" is`;
    failRun(
      start,
      'value',
      key,
      `failed to create kubelet: the ${what} not known to be namespaced`,
    );
  }
  return names.length > 0 ? { [key]: names } : {};
}

function clusterDns(start: Startup): readonly string[] {
  const all = start.list('clusterDNS');
  for (const IP of all.filter((text) => !sloppyIP(text)))
    start.log({ at: 'kubelet.go:583', text: 'Invalid clusterDNS IP', fields: { IP } });
  return all.filter(sloppyIP);
}

/** kubeadm sets the label and the taint of a control-plane node through the API; here they are registered. */
function registration(start: Startup, { labels, taints }: MachineConfig) {
  const roles = Object.entries(labels).filter(([key]) => !isKubeletLabel(key));
  const given = start.list('registerWithTaints').map(parseTaint);
  return {
    labels: { ...Object.fromEntries(roles), ...start.map('node-labels') },
    taints: [
      ...taints.filter(({ key }) => key?.startsWith('node-role.kubernetes.io/')),
      ...given.filter((taint) => typeof taint !== 'string'),
    ],
  };
}

function unmodelledOf(start: Startup, { name, ip }: MachineConfig): readonly string[] {
  const own: Readonly<Record<string, string>> = { 'hostname-override': name, 'node-ip': ip };
  const signals = Object.entries(start.map('evictionHard')).filter(
    ([signal, value]) =>
      !/^(?:memory|nodefs|imagefs)\.available$/.test(signal) && value !== DEFAULT_EVICTION[signal],
  );
  const authority = fromPem('CERTIFICATE', start.host.text(start.text(CLIENT_CA)) ?? '');
  const isOtherCa = start.has('config') && authority?.subject !== CLUSTER_CA;
  const isFast = goDuration(start.text('nodeStatusUpdateFrequency'))! < UPDATE_US_MIN;
  return [
    ...start.unmodelled((setting, value) => own[setting] === value),
    ...signals.map(([signal]) => `the eviction signal ${signal}`),
    ...(isOtherCa ? [`a ${CLIENT_CA} that is not the cluster's authority`] : []),
    ...(isFast ? ['a nodeStatusUpdateFrequency below 100ms'] : []),
  ];
}

/**
 * Reads and checks everything that a kubelet needs, in the order of the real one. Throws `ProgramExit`.
 * Models: cmd/kubelet/app/server.go NewKubeletCommand, run
 */
export function readSettings(start: Startup, around: Surroundings): KubeletSettings {
  const { machine, version } = around;
  validateFlags(start);
  start.loadConfig();
  validateConfiguration(start);
  start.log({ at: 'server.go:545', text: 'Kubelet version', fields: { kubeletVersion: version } });
  const access = readCredentials(start, machine.name, around.find);
  checkAuthentication(start, access.server === '');
  checkRuntime(start, around.isRuntimeUp);
  const byCores = Number(start.text('podsPerCore')) * Math.ceil(milliValue(machine.cpu) / 1000);
  const updateUs = Math.max(UPDATE_US_MIN, goDuration(start.text('nodeStatusUpdateFrequency'))!);
  const follows =
    start.has('nodeStatusUpdateFrequency') && !start.isFlag('nodeStatusUpdateFrequency');
  const settings: KubeletSettings = {
    ...access,
    ...registration(start, machine),
    version,
    maxPods: Math.min(Number(start.text('maxPods')), byCores || Infinity),
    staticPodPath: start.text('staticPodPath').replace(/(?<=.)\/$/, ''),
    clusterDNS: clusterDns(start),
    clusterDomain: start.text('clusterDomain'),
    reserved: readReserved(start),
    evictionHard: readThresholds(start),
    updateUs,
    reportUs:
      goDuration(start.text('nodeStatusReportFrequency')) ?? (follows ? updateUs : 5 * MINUTE),
    healthzPort: Number(start.text('healthzPort')),
    ...unsafeSysctls(start),
    unmodelled: unmodelledOf(start, machine),
  };
  checkReservation(start, machine, settings);
  return settings;
}
