import { goQuote } from '../../go/goQuote.ts';
import { checkCIDR } from '../../api/meta/ip.ts';
import { SECOND } from '../../sim/time.ts';
import type { ServingSocket } from '../../startup/OwnContainer.ts';
import type { CauseKind } from '../../startup/ProgramFailure.ts';
import type { ServerStart } from '../../startup/ServerStart.ts';
import { missingFile } from '../../startup/ServerStart.ts';
import type { GracePeriods } from '../nodelifecycle/health.ts';
import { controllerName, isSelected } from './controllerNames.ts';

/** Why a controller cannot be built, which ends the process when it leads. */
export interface BuildError {
  readonly kind: CauseKind;
  readonly setting: string;
  readonly value: string;
  readonly error: string;
}

/** What kube-controller-manager has read from its flags and files. Plain data. */
export interface ManagerSettings extends GracePeriods {
  readonly socket: ServingSocket;
  /** The items of `--controllers`, with present names. */
  readonly controllers: readonly string[];
  readonly clusterCIDR: string;
  readonly buildError?: BuildError;
}

const IPAM = 'node-ipam-controller';

/** Returns the settings in kubeadm's manifest. */
export function kubeadmSettings(clusterCIDR: string): ManagerSettings {
  return {
    socket: { host: '127.0.0.1', port: 10_257 },
    controllers: ['*', 'bootstrap-signer-controller', 'token-cleaner-controller'],
    clusterCIDR,
    graceUs: 50 * SECOND,
    startupGraceUs: 60 * SECOND,
  };
}

/** Returns the items of `--controllers`. Throws `ProgramExit`. */
export function readControllers(start: ServerStart): readonly string[] {
  const items = start.flags.list('controllers').map((item) => {
    const [, sign = '', given = ''] = /^(-?)(.*)/s.exec(item)!;
    const name = item === '*' ? item : controllerName(given);
    const error = `${goQuote(given)} is not in the list of known controllers`;
    return name === undefined ? start.fail('controllers', 'value', error) : sign + name;
  });
  return start.flags.isOn('allocate-node-cidrs') ? items : [`-${IPAM}`, ...items];
}

function rangeError(cidr: string): string | undefined {
  if (!checkCIDR(cidr, '', [])) return `invalid CIDR[0]: <nil> (invalid CIDR address: ${cidr})`;
  if (Number(cidr.split('/')[1]) <= 24) return undefined;
  return 'Controller: Invalid --cluster-cidr, mask size of cluster CIDR must be less than or equal to --node-cidr-mask-size configured for CIDR family';
}

function buildError({ flags, container }: ServerStart, items: readonly string[]) {
  const [tokens, signer] = ['serviceaccount-token', 'certificatesigningrequest-signing'];
  const signing = `failed to init kubernetes.io/kubelet-serving certificate controller: error reading CA cert file "${flags.text('cluster-signing-cert-file')}": %`;
  const files = [
    [
      tokens,
      'service-account-private-key-file',
      'error reading key for service account token controller: %',
    ],
    [tokens, 'root-ca-file', 'error parsing root-ca-file at @: %'],
    [signer, 'cluster-signing-cert-file', signing],
    [signer, 'cluster-signing-key-file', signing],
  ] as const;
  const authority = container.read(flags.text('root-ca-file'));
  if (authority !== undefined && authority.split('BEGIN CERTIFICATE').length > 2)
    container.notModelled("several authorities in --root-ca-file; Pods get only the cluster's own");
  for (const [controller, flag, wording] of files) {
    const value = flags.text(flag);
    if (!isSelected(`${controller}-controller`, items)) continue;
    if (value === '') container.notModelled(`the absence of --${flag}`);
    else if (container.read(value) === undefined)
      return {
        kind: 'file',
        setting: `--${flag}`,
        value,
        error: missingFile(value, wording),
      } as const;
  }
  const [value = ''] = flags.list('cluster-cidr');
  const error = isSelected(IPAM, items) && rangeError(value);
  return error ? ({ kind: 'value', setting: '--cluster-cidr', value, error } as const) : undefined;
}

/** Returns the settings that follow from a start. */
export function readSettings(
  start: ServerStart,
  controllers: readonly string[],
  socket: ServingSocket,
): ManagerSettings {
  const { flags, container } = start;
  const [clusterCIDR = '', second] = flags.list('cluster-cidr');
  if (second !== undefined) container.notModelled('a second range in --cluster-cidr');
  const error = buildError(start, controllers);
  return {
    socket,
    controllers,
    clusterCIDR,
    graceUs: flags.us('node-monitor-grace-period'),
    startupGraceUs: flags.us('node-startup-grace-period'),
    ...(error && { buildError: error }),
  };
}
