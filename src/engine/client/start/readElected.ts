import type { Kubeconfig } from '../../api/kubeconfig/loadKubeconfig.ts';
import { loadKubeconfig } from '../../api/kubeconfig/loadKubeconfig.ts';
import { MS } from '../../sim/time.ts';
import { ProgramExit } from '../../startup/ProgramExit.ts';
import type { ServerStart } from '../../startup/ServerStart.ts';
import { COMMON_FLAGS } from '../../startup/ServerStart.ts';
import type { Election } from './Election.ts';

/** The flags that kube-scheduler and kube-controller-manager share: those with effect, and the others. */
export const ELECTED_FLAGS = {
  modelled: `authentication-kubeconfig authorization-kubeconfig bind-address=0.0.0.0 client-ca-file kubeconfig
    leader-elect:b=true leader-elect-lease-duration:d=15s leader-elect-renew-deadline:d=10s leader-elect-resource-lock=leases
    leader-elect-resource-name leader-elect-resource-namespace=kube-system leader-elect-retry-period:d=2s requestheader-client-ca-file`,
  others: `${COMMON_FLAGS} authentication-skip-lookup:b authentication-token-webhook-cache-ttl:d
    authentication-tolerate-lookup-failure:b authorization-always-allow-paths:l authorization-webhook-cache-authorized-ttl:d
    authorization-webhook-cache-unauthorized-ttl:d kube-api-burst:i kube-api-content-type kube-api-qps:f master tls-cert-file
    tls-private-key-file`,
};

const DELEGATED = 'failed to get delegated';
const RETRY_MIN_US = 100 * MS;

function load(start: ServerStart, flag: string, path: string, prefix: string): Kubeconfig {
  // Without a path, client-go finds no configuration at all.
  const config = loadKubeconfig(path, (name) => (name === '' ? '' : start.container.read(name)));
  if (!('error' in config)) return config;
  const isThere = start.container.read(path) !== undefined;
  const source = { file: path, ...(config.line && { line: config.line }) };
  const cause = start.cause(flag, 'file', prefix + config.error);
  throw new ProgramExit({ ...cause, ...(isThere && { source }) });
}

/** Reads the kubeconfig at a path that a flag gives. Throws `ProgramExit`. */
export function readKubeconfig(start: ServerStart, flag: string, path: string): Kubeconfig {
  return load(start, flag, path, '');
}

/** Reads the files with which a program checks its own clients. Throws `ProgramExit`. */
export function readDelegation(start: ServerStart): void {
  const prefixes = {
    'authentication-kubeconfig': `${DELEGATED} authentication kubeconfig: `.repeat(2),
    'authorization-kubeconfig': `${DELEGATED} authorization kubeconfig: `,
  };
  for (const [flag, prefix] of Object.entries(prefixes)) {
    const path = start.flags.text(flag);
    if (path !== '') load(start, flag, path, prefix);
  }
  start.file('client-ca-file', 'unable to load client CA provider: %');
  start.file(
    'requestheader-client-ca-file',
    'unable to create request header authentication config: %',
  );
}

/** Returns an election with the flags that are given. Throws `ProgramExit`. */
export function readElection(start: ServerStart, usual: Election): Election {
  const { flags, container } = start;
  const given = <T>(name: string, value: T, read: (flag: string) => T): T =>
    flags.has(`leader-elect${name}`) ? read(`leader-elect${name}`) : value;
  const [us, text] = [(flag: string) => flags.us(flag), (flag: string) => flags.text(flag)];
  const isOn = given('', usual.isOn, (flag) => flags.isOn(flag));
  const lock = flags.text('leader-elect-resource-lock');
  if (isOn && lock !== 'leases') {
    const why = /^(?:endpoints|configmaps)(?:leases)?$/.test(lock)
      ? `${lock} lock is removed, migrate to leases`
      : `Invalid lock-type ${lock}`;
    start.fail('leader-elect-resource-lock', 'value', `couldn't create resource lock: ${why}`);
  }
  const retryUs = given('-retry-period', usual.retryUs, us);
  if (retryUs > 0 && retryUs < RETRY_MIN_US) container.notModelled('a retry period below 100ms');
  return {
    isOn,
    lease: given('-resource-name', usual.lease, text),
    namespace: given('-resource-namespace', usual.namespace, text),
    leaseUs: given('-lease-duration', usual.leaseUs, us),
    renewUs: given('-renew-deadline', usual.renewUs, us),
    retryUs: retryUs > 0 ? Math.max(retryUs, RETRY_MIN_US) : retryUs,
  };
}

/** Returns the flag and the text of what is wrong with an election's durations. Models: NewLeaderElector */
export function electionMistake({ isOn, leaseUs, renewUs, retryUs }: Election) {
  const mistakes = [
    [leaseUs <= renewUs, 'lease-duration', 'leaseDuration must be greater than renewDeadline'],
    [
      renewUs <= retryUs * 1.2,
      'retry-period',
      'renewDeadline must be greater than retryPeriod*JitterFactor',
    ],
    [retryUs < 1, 'retry-period', 'retryPeriod must be greater than zero'],
  ] as const;
  const found = mistakes.find(([isWrong]) => isOn && isWrong);
  return found && { flag: `leader-elect-${found[1]}`, error: found[2] };
}
