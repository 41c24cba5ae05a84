import { equalJson } from '../../go/json/jsonValue.ts';
import type { Container } from '../../api/core/pod/containerFields.ts';
import type { Pod } from '../../api/core/pod/fields.ts';
import type { SizeStatus } from '../../api/helpers/podTotals.ts';
import { isPodLevel, isResizeInfeasible, podTotalsWith } from '../../api/helpers/podTotals.ts';
import { milliValue, quantityValue } from '../../api/quantity.ts';
import type { ResourceList } from './Resource.ts';
import { isScalarResource, Resource } from './Resource.ts';

/** Default requests for scoring a container that has none. */
const DEFAULTS: ResourceList = { cpu: '100m', memory: '200Mi' };

/** A Pod's requests, and the values used for scoring. */
export interface PodRequests {
  readonly requests: Resource;
  /** CPU and memory, with defaults for containers that request none. */
  readonly nonZeroMilliCPU: number;
  readonly nonZeroMemory: number;
  /**
   * The values that NodeResourcesFit's score uses for the Pod being scheduled; there upstream
   * ignores pod-level requests.
   */
  readonly scoredMilliCPU: number;
  readonly scoredMemory: number;
  /** The result of `mayBeResizing`. */
  readonly resizing: boolean;
}

function resourceOf(sum: ResourceList): Resource {
  const r = new Resource();
  for (const [k, v] of Object.entries(sum)) {
    if (k === 'cpu') r.milliCPU = milliValue(v);
    else if (k === 'memory') r.memory = quantityValue(v);
    else if (k === 'ephemeral-storage') r.ephemeralStorage = quantityValue(v);
    else if (isScalarResource(k)) r.addScalar(k, quantityValue(v));
  }
  return r;
}

type Containers = readonly Container[] | undefined;

function reportsOtherSizes(statuses: SizeStatus['containerStatuses'], list: Containers) {
  for (const { name, resources, allocatedResources } of statuses ?? []) {
    const wanted = list?.find((c) => c.name === name);
    if (!wanted) return true;
    const requests = wanted.resources?.requests;
    if (resources?.requests && !equalJson(resources.requests, requests)) return true;
    if (allocatedResources && !equalJson(allocatedResources, requests)) return true;
  }
  return false;
}

/** Whether the status may affect a Pod's requests, as it does during a resize. */
export function mayBeResizing({ spec, status }: Pod): boolean {
  return (
    spec?.resources !== undefined ||
    isResizeInfeasible(status) ||
    reportsOtherSizes(status?.containerStatuses, spec?.containers) ||
    reportsOtherSizes(status?.initContainerStatuses, spec?.initContainers)
  );
}

function sameContainerRequests(a: Containers, b: Containers): boolean {
  if (a === b) return true;
  if (!a || a.length !== b?.length) return false;
  return a.every(
    (c, i) => c.restartPolicy === b[i]!.restartPolicy && equalJson(c.resources, b[i]!.resources),
  );
}

/** Whether two Pods, for which `mayBeResizing` is false, have the same `podRequests`. */
export function sameRequests({ spec: a }: Pod, { spec: b }: Pod): boolean {
  return (
    sameContainerRequests(a?.containers, b?.containers) &&
    sameContainerRequests(a?.initContainers, b?.initContainers) &&
    equalJson(a?.overhead, b?.overhead)
  );
}

/**
 * Returns a Pod's requests as the scheduler counts them.
 * Models: pkg/scheduler/framework/types.go CalculateResource
 */
export function podRequests(pod: Pod): PodRequests {
  const { spec = {}, status } = pod;
  const sum = podTotalsWith(spec, 'requests', { status });
  const whole = Object.keys(spec.resources?.requests ?? {}).some(isPodLevel);
  const defaults = whole
    ? Object.fromEntries(Object.entries(DEFAULTS).filter(([k]) => sum[k] === undefined))
    : DEFAULTS;
  const nonZero = podTotalsWith(spec, 'requests', { status, defaults });
  const scored = whole
    ? podTotalsWith(spec, 'requests', { status, defaults: DEFAULTS, skipsPodLevel: true })
    : nonZero;
  return {
    resizing: mayBeResizing(pod),
    requests: resourceOf(sum),
    nonZeroMilliCPU: milliValue(nonZero['cpu']),
    nonZeroMemory: quantityValue(nonZero['memory']),
    scoredMilliCPU: milliValue(scored['cpu']),
    scoredMemory: quantityValue(scored['memory']),
  };
}
