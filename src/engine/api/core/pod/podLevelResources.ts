import { aggregate, isPodLevel } from '../../helpers/podTotals.ts';
import type { PodSpec } from './fields.ts';

type Quantities = Readonly<Record<string, string>>;
type Sums = Record<string, string>;

const HUGE_PAGES = 'hugepages-';

/**
 * Defaults a Pod's huge page limits to those of its containers.
 * Models: defaultHugePagePodLimits
 */
function defaultLimits(spec: PodSpec): Quantities | undefined {
  const { limits, requests } = spec.resources ?? {};
  const all = aggregate(spec, (c) => c.resources?.limits);
  let out: Sums | undefined;
  for (const k in all) {
    if (!k.startsWith(HUGE_PAGES) || requests?.[k] !== undefined || limits?.[k] !== undefined) {
      continue;
    }
    out ??= { ...limits };
    out[k] = all[k]!;
  }
  return out ?? limits;
}

/** Models: defaultPodRequests */
function defaultRequests(spec: PodSpec, limits: Quantities): Quantities | undefined {
  const { requests } = spec.resources ?? {};
  const all = aggregate(spec, (c) => c.resources?.requests);
  const out: Sums = { ...requests };
  let changed = false;
  const take = (k: string, q: string): void => {
    if (out[k] !== undefined || !isPodLevel(k)) return;
    out[k] = q;
    changed = true;
  };
  for (const k in all) if (!k.startsWith(HUGE_PAGES)) take(k, all[k]!);
  for (const k in limits) take(k, limits[k]!);
  return changed ? out : requests;
}

/** Defaults pod-level limits and requests, if any. Returns the same spec when all are set. */
export function defaultPodLevelResources(spec: PodSpec): PodSpec {
  const r = spec.resources;
  if (!r || Object.keys({ ...r.limits, ...r.requests }).length === 0) return spec;
  const limits = defaultLimits(spec);
  const requests = limits ? defaultRequests(spec, limits) : r.requests;
  if (limits === r.limits && requests === r.requests) return spec;
  const resources = { ...r, ...(limits ? { limits } : {}), ...(requests ? { requests } : {}) };
  return { ...spec, resources };
}
