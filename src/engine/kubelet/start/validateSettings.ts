import { isKubeletLabel } from '../../api/kubeletDefaults.ts';
import { labelValue, qualifiedName } from '../../api/meta/names.ts';
import { parseTaint } from '../../api/helpers/taintSpec.ts';
import { KUBELET_SETTINGS } from './kubeletTable.ts';
import type { Startup } from './Startup.ts';

const ALLOWED_LABELS =
  "--node-labels in the 'kubernetes.io' namespace must begin with an allowed prefix (kubelet.kubernetes.io, node.kubernetes.io) or be in the specifically allowed set (beta.kubernetes.io/arch, beta.kubernetes.io/instance-type, beta.kubernetes.io/os, failure-domain.beta.kubernetes.io/region, failure-domain.beta.kubernetes.io/zone, kubernetes.io/arch, kubernetes.io/hostname, kubernetes.io/os, node.kubernetes.io/instance-type, topology.kubernetes.io/region, topology.kubernetes.io/zone)";

/** Keys with the smallest and the largest value. */
const RANGES: readonly (readonly [keys: string, min: number, max?: number])[] = [
  ['eventBurst eventRecordQPS kubeAPIBurst kubeAPIQPS maxOpenFiles maxPods podsPerCore', 0],
  ['registryBurst registryPullQPS', 0],
  ['imageGCHighThresholdPercent imageGCLowThresholdPercent', 0, 100],
  ['oomScoreAdj', -1000, 1000],
  ['healthzPort port', 1, 65_535],
  ['readOnlyPort', 0, 65_535],
];

/** Models: cmd/kubelet/app/options ValidateKubeletFlags */
export function validateFlags(start: Startup): void {
  const labels = Object.entries(start.map('node-labels'));
  const fail = (error: string): never =>
    start.fail('value', `failed to validate kubelet flags: ${error}`, start.place('node-labels'));
  const unknown = labels.map(([key]) => key).filter((key) => !isKubeletLabel(key));
  if (unknown.length > 0) {
    const named = `labels specified with --node-labels: [${unknown.sort().join(' ')}]`;
    fail(`unknown 'kubernetes.io' or 'k8s.io' ${named}\n${ALLOWED_LABELS}`);
  }
  const invalid = labels
    .flatMap(([key, value]) => [
      [key, qualifiedName(key)] as const,
      [value, labelValue(value)] as const,
    ])
    .filter(([, mistakes]) => mistakes.length > 0)
    .map(([text, mistakes]) => `'${text}' - ${mistakes.join(', ')}`);
  if (invalid.length > 0) fail(`invalid node labels: ${invalid.join('; ')}`);
}

/** Models: pkg/kubelet/apis/config/validation ValidateKubeletConfiguration */
export function validateConfiguration(start: Startup): void {
  const fail = (key: string, error: string): never => {
    const text = `failed to validate kubelet configuration, error: invalid configuration: ${error}`;
    return start.fail('value', `${text}, path: &TypeMeta{Kind:,APIVersion:,}`, start.place(key));
  };
  const shown = (key: string): string =>
    `${key} (--${KUBELET_SETTINGS.find((s) => s.key === key)!.flag}) ${start.text(key)}`;
  const number = (key: string): number => Number(start.text(key));
  for (const [keys, min, max] of RANGES) {
    const rule = max ? `be between ${min} and ${max}, inclusive` : 'not be a negative number';
    for (const key of keys.split(' ')) {
      const isOff = key === 'healthzPort' && number(key) === 0;
      if (!isOff && (number(key) < min || number(key) > (max ?? Infinity)))
        fail(key, `${shown(key)} must ${rule}`);
    }
  }
  const [low, high] = ['imageGCLowThresholdPercent', 'imageGCHighThresholdPercent'];
  if (number(low) >= number(high))
    fail(start.has(high) ? high : low, `${shown(low)} must be less than ${shown(high)}`);
  for (const taint of start.list('registerWithTaints').map(parseTaint))
    if (typeof taint === 'string') fail('registerWithTaints', taint);
  if (start.text('containerRuntimeEndpoint') === '')
    fail('containerRuntimeEndpoint', 'the containerRuntimeEndpoint was not specified or empty');
}
