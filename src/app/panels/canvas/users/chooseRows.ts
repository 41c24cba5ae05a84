import { isSystem } from '../../../base/stores/isSystem.ts';

/** The workloads that each workload calls. Those that get the users' own requests are under ''. */
export type CallGraph = Readonly<Record<string, readonly string[]>>;

/** Up to this many called workloads all get a row. */
const ROWS_FOR_ALL = 4;

/** CoreDNS has a row only while it fails, which must not fold the others. */
const isOwn = (workload: string): boolean => !isSystem(workload.split('/')[0]!);

/** Returns the shortest way from the users to each workload that their requests reach. */
function waysIn(calls: CallGraph): ReadonlyMap<string, readonly string[]> {
  const ways = new Map<string, readonly string[]>([['', []]]);
  for (const [caller, way] of ways)
    for (const called of calls[caller] ?? [])
      if (!ways.has(called)) ways.set(called, [...way, called]);
  return ways;
}

/** Returns the workloads that requests pass before their calls branch out. */
function entryPath(calls: CallGraph): readonly string[] {
  const path = [...(calls[''] ?? [])];
  for (let next = calls[path.at(-1) ?? '']; next?.length === 1; next = calls[next[0]!]) {
    if (path.length >= ROWS_FOR_ALL || path.includes(next[0]!)) break;
    path.push(next[0]!);
  }
  return path;
}

/** Orders all workloads so that each comes after its callers, unless they call each other. */
function callersFirst(calls: CallGraph): readonly string[] {
  const [order, seen] = [[] as string[], new Set<string>()];
  const visit = (workload: string): void => {
    if (seen.has(workload)) return;
    seen.add(workload);
    for (const called of (calls[workload] ?? []).toReversed()) visit(called);
    order.unshift(workload);
  };
  visit('');
  return order.slice(1);
}

/** Returns the workloads that get a row, from the lowest row up. */
export function chooseRows(
  calls: CallGraph,
  chosen: string,
  failing: readonly string[],
): readonly string[] {
  const all = callersFirst(calls);
  const ways = waysIn(calls);
  const shown = new Set([
    ...(all.filter(isOwn).length <= ROWS_FOR_ALL ? all : entryPath(calls)),
    ...[chosen, ...failing].flatMap((workload) => ways.get(workload) ?? []),
    ...(calls[chosen] ?? []),
  ]);
  const rows = all.filter((workload) => shown.has(workload));
  return chosen === '' || shown.has(chosen) ? rows : [...rows, chosen];
}
