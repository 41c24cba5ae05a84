import type { Container } from '../core/pod/containerFields.ts';
import type { PodSpec } from '../core/pod/fields.ts';
import { addQuantities, compareQuantities } from '../quantity.ts';

/** Amounts by resource. */
export type Quantities = Readonly<Record<string, string>>;

type Sums = Record<string, string>;
type Which = 'requests' | 'limits';
type Of = (c: Container) => Quantities | undefined;

/** What the status of a container or Pod reports about its size. */
interface ResizeStatus {
  readonly resources?: { readonly requests?: Quantities; readonly limits?: Quantities };
  readonly allocatedResources?: Quantities;
}

type ContainerStatus = ResizeStatus & { readonly name?: string };

/** The parts of a Pod's status that affect its requests and limits. */
export interface SizeStatus extends ResizeStatus {
  readonly containerStatuses?: readonly ContainerStatus[];
  readonly initContainerStatuses?: readonly ContainerStatus[];
  readonly conditions?: readonly { readonly type?: string; readonly reason?: string }[];
}

/** Models: component-helpers/resource PodResourcesOptions */
export interface TotalOptions {
  /** With a status, the sizes that it reports during a resize count too. */
  readonly status?: SizeStatus | undefined;
  /** The amounts of a container that names none. */
  readonly defaults?: Quantities;
  readonly skipsPodLevel?: boolean;
}

/** Whether a resource can be set for a Pod as a whole. */
export function isPodLevel(name: string): boolean {
  return name === 'cpu' || name === 'memory' || name.startsWith('hugepages-');
}

/** Whether the node has refused a resize for good. */
export function isResizeInfeasible(status: SizeStatus | undefined): boolean {
  return status?.conditions?.find((c) => c.type === 'PodResizePending')?.reason === 'Infeasible';
}

function add(to: Sums, list: Quantities | undefined): void {
  for (const k in list) to[k] = to[k] === undefined ? list[k]! : addQuantities(to[k], list[k]!);
}

function raise(to: Sums, list: Quantities | undefined): void {
  for (const k in list) {
    if (to[k] === undefined || compareQuantities(list[k]!, to[k]) > 0) to[k] = list[k]!;
  }
}

/**
 * Aggregates the resources of a Pod's containers: sidecars run beside the others, init containers
 * one by one before them.
 * Models: component-helpers/resource AggregateContainerRequests, -Limits
 */
export function aggregate(spec: PodSpec, of: Of): Quantities {
  const sum: Sums = {};
  for (const c of spec.containers ?? []) add(sum, of(c));
  const sidecars: Sums = {};
  const init: Sums = {};
  for (const c of spec.initContainers ?? []) {
    let use: Sums = { ...of(c) };
    if (c.restartPolicy === 'Always') {
      add(sum, of(c));
      add(sidecars, of(c));
      use = { ...sidecars };
    } else add(use, sidecars);
    raise(init, use);
  }
  raise(sum, init);
  return sum;
}

/** During a resize the largest of the desired, actual and allocated amounts counts. */
function effective(
  desired: Quantities | undefined,
  which: Which,
  own: ResizeStatus,
  pod: SizeStatus | undefined,
): Quantities {
  const out: Sums = isResizeInfeasible(pod) ? {} : { ...desired };
  raise(out, own.resources?.[which]);
  if (which === 'requests') raise(out, own.allocatedResources);
  return out;
}

function ofContainer(
  c: Container,
  which: Which,
  { status, defaults }: TotalOptions,
): Quantities | undefined {
  const isOwn = (s: ContainerStatus): boolean => s.name === c.name;
  const own = status?.containerStatuses?.find(isOwn) ?? status?.initContainerStatuses?.find(isOwn);
  const desired = c.resources?.[which];
  const amounts = own?.resources ? effective(desired, which, own, status) : desired;
  return defaults ? { ...defaults, ...amounts } : amounts;
}

/**
 * Returns a Pod's total requests or limits: pod-level resources where set, otherwise its
 * containers', plus overhead.
 * Models: component-helpers/resource PodRequests, PodLimits
 */
export function podTotalsWith(spec: PodSpec, which: Which, options: TotalOptions): Quantities {
  const { status, skipsPodLevel } = options;
  const out: Sums = { ...aggregate(spec, (c) => ofContainer(c, which, options)) };
  const desired = skipsPodLevel ? undefined : spec.resources?.[which];
  const actual = desired && status?.resources ? effective(desired, which, status, status) : desired;
  for (const k in desired) if (isPodLevel(k)) out[k] = actual?.[k] ?? desired[k]!;
  for (const [k, q] of Object.entries(spec.overhead ?? {})) {
    if (out[k] !== undefined) out[k] = addQuantities(out[k], q);
    else if (which === 'requests') out[k] = q;
  }
  return out;
}

/** Cache by the immutable input. Derived, not state. */
const known = new WeakMap<object, Partial<Record<Which, Quantities>>>();

/** Returns the total requests or limits that a Pod's spec asks for. */
export function podTotals(spec: PodSpec | undefined, which: Which): Quantities {
  if (!spec) return {};
  // Replicas often share their list of containers.
  const input =
    spec.initContainers || spec.overhead || spec.resources ? spec : (spec.containers ?? spec);
  let totals = known.get(input);
  if (!totals) known.set(input, (totals = {}));
  return (totals[which] ??= podTotalsWith(spec, which, {}));
}
