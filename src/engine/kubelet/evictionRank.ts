import type { Pod } from '../api/core/pod/fields.ts';
import { podTotals } from '../api/helpers/podTotals.ts';
import { canonicalQuantity, compareQuantities, quantityValue } from '../api/quantity.ts';
import { DISK, thresholdOf } from './allocatable.ts';
import type { MachineFacts } from './MachineFacts.ts';
import { containersOf, initContainersOf } from './podSpec.ts';
import type { Containerd } from '../runtime/Containerd.ts';
import { AREA } from '../runtime/files/Disk.ts';

const STORAGE = 'ephemeral-storage';

/** A resource that a node can run out of. */
export type Starved = 'memory' | typeof STORAGE;

/** A resource below its threshold. */
export interface Shortage {
  readonly resource: Starved;
  readonly threshold: string;
  readonly available: string;
}

/** The size of an empty directory, and of the machine's system and images. */
const DIRECTORY_BYTES = 4096;
const SYSTEM_DISK = '10Gi';

function printed(bytes: number): string {
  return canonicalQuantity(`${Math.ceil(Math.max(0, bytes) / 1024)}Ki`)!;
}

function freeDiskBytes({ state }: Containerd): number {
  let free = quantityValue(DISK) - quantityValue(SYSTEM_DISK);
  state.disk.forEach((node, key) => {
    if (node && !key.startsWith(AREA.remote)) free -= node.text.length + (node.zeros ?? 0);
  });
  return free;
}

/** Returns the resources below their hard thresholds. A fault overrides the measured amount. */
export function shortagesOf(runtime: Containerd, facts: MachineFacts): readonly Shortage[] {
  const hard = facts.settings.evictionHard;
  // Images are on the node's one disk.
  const disks = ['nodefs', 'imagefs'].map((fs) => thresholdOf(hard[`${fs}.available`], DISK));
  const signal = (resource: Starved, threshold: string, bytes: number): Shortage => ({
    resource,
    threshold,
    available: runtime.state.available.get(resource) ?? printed(bytes),
  });
  return [
    signal(
      'memory',
      thresholdOf(hard['memory.available'], facts.memory),
      runtime.cgroups.availableBytes(),
    ),
    signal(STORAGE, disks.sort(compareQuantities)[1]!, freeDiskBytes(runtime)),
  ].filter((s) => compareQuantities(s.available, s.threshold) < 0);
}

/** Returns the running containers of a Pod with their working sets or writable layers. */
function containerUsage(runtime: Containerd, pod: Pod, resource: Starved) {
  const { disk } = runtime.files;
  const running = runtime.containersOf(pod.metadata!.uid!).filter((c) => c.state === 'running');
  return [...containersOf(pod), ...initContainersOf(pod)].flatMap(({ name, resources }) => {
    const c = running.find((r) => r.name === name);
    if (!c) return [];
    const bytes =
      resource === 'memory'
        ? runtime.cgroups.workingSet(c)
        : DIRECTORY_BYTES + disk.bytesBelow(AREA.layer + c.id);
    return [
      {
        name,
        bytes,
        request: resources?.requests?.[resource] ?? '0',
        limit: resources?.limits?.[resource],
      },
    ];
  });
}

function emptyDirUsage({ files }: Containerd, { spec, metadata }: Pod) {
  return (spec?.volumes ?? []).flatMap(({ name, emptyDir }) => {
    if (!emptyDir || emptyDir.medium === 'Memory') return [];
    const bytes = files.disk.bytesBelow(`${AREA.pod}${metadata?.uid}/${name}`);
    return [{ name, bytes, limit: emptyDir.sizeLimit }];
  });
}

function podUsage(runtime: Containerd, pod: Pod, resource: Starved): number {
  const volumes = resource === STORAGE ? emptyDirUsage(runtime, pod) : [];
  return [...containerUsage(runtime, pod, resource), ...volumes].reduce(
    (sum, u) => sum + u.bytes,
    0,
  );
}

/**
 * Sorts Pods in eviction order: Pods above their request first, then lower priority, then the
 * larger excess. Models: pkg/kubelet/eviction/helpers.go rankMemoryPressure, rankDiskPressureFunc
 */
export function rankedForEviction(
  runtime: Containerd,
  pods: readonly Pod[],
  resource: Starved,
): readonly Pod[] {
  return pods
    .map((pod) => ({
      pod,
      over:
        podUsage(runtime, pod, resource) - quantityValue(podTotals(pod.spec, 'requests')[resource]),
      priority: pod.spec?.priority ?? 0,
    }))
    .sort(
      (a, b) =>
        Number(b.over > 0) - Number(a.over > 0) || a.priority - b.priority || b.over - a.over,
    )
    .map((x) => x.pod);
}

/** Models: pkg/kubelet/eviction/helpers.go evictionMessage */
export function evictionMessage(runtime: Containerd, pod: Pod, shortage: Shortage): string {
  const { resource, threshold, available } = shortage;
  const offenders = containerUsage(runtime, pod, resource)
    .filter((c) => c.bytes > quantityValue(c.request))
    .map(
      (c) =>
        `Container ${c.name} was using ${printed(c.bytes)}, request is ${c.request}, has larger consumption of ${resource}. `,
    );
  return `The node was low on resource: ${resource}. Threshold quantity: ${threshold}, available: ${available}. ${offenders.join('')}`;
}

function isOver({ bytes, limit }: { bytes: number; limit: string | undefined }): boolean {
  return bytes > (quantityValue(limit) || Infinity);
}

/** Returns the message for a Pod above a limit of local storage. Models: localStorageEviction */
export function storageViolation(runtime: Containerd, pod: Pod): string | undefined {
  const volume = emptyDirUsage(runtime, pod).find(isOver);
  if (volume)
    return `Usage of EmptyDir volume "${volume.name}" exceeds the limit "${volume.limit}". `;
  const limit = podTotals(pod.spec, 'limits')[STORAGE];
  if (isOver({ bytes: podUsage(runtime, pod, STORAGE), limit })) {
    return `Pod ephemeral local storage usage exceeds the total limit of containers ${limit}. `;
  }
  const c = containerUsage(runtime, pod, STORAGE).find(isOver);
  return c && `Container ${c.name} exceeded its local ephemeral storage limit "${c.limit}". `;
}
