import type { ApiResponse, WatchEvent } from '../../../engine/api/Request.ts';
import { isMap } from '../../../engine/go/json/jsonValue.ts';
import type { CaseResponse } from './apiCase.ts';
import type { Status } from '../../../engine/apiserver/status.ts';

const HEADERS = ['Warning', 'Retry-After', 'Location', 'WWW-Authenticate', 'Allow', 'Content-Type'];

/** Returns what the case of this name keeps of an answer, before `keys` and placeholders. */
export function keptResponse(name: string, r: ApiResponse): CaseResponse {
  const headers = keptHeaders(r);
  const whole = r.watch
    ? keptEvents(r.body as WatchEvent[])
    : withSortedConflicts(withSortedRules(r.body ?? ''));
  const body = name.startsWith('managedfields/') ? whole : withoutOwners(whole);
  return { code: r.code, ...(Object.keys(headers).length > 0 && { headers }), body };
}

/** Returns a response with only that part of its body which a request names in `keys`. */
export function onlyKeys(r: CaseResponse, keys: string | undefined): CaseResponse {
  if (keys === undefined || !isMap(r.body)) return r;
  let body: unknown = r.body;
  for (const k of keys.split('.')) {
    const map = isMap(body) ? body : {};
    const names = Object.keys(map).filter((n) => !n.includes('example'));
    body = k === '*' ? { keys: names.sort() } : (map[k] ?? null);
  }
  return { ...r, body };
}

function keptHeaders(r: ApiResponse): Record<string, unknown> {
  const out: Record<string, unknown> = {};
  for (const [k, v] of Object.entries(r.headers ?? {})) {
    const one = typeof v !== 'string' && v.length === 1 ? v[0] : v;
    const name = HEADERS.find((h) => h.toLowerCase() === k.toLowerCase());
    if (name && one !== 'application/json') out[name] = one;
  }
  return out;
}

/** Drops the periodic bookmarks, which depend on timing. No event at all is an empty text. */
function keptEvents(all: readonly WatchEvent[]): unknown {
  const kept = all.filter((e) => {
    const meta = (e.object as { metadata?: { annotations?: Record<string, string> } }).metadata;
    return e.type !== 'BOOKMARK' || meta?.annotations?.['k8s.io/initial-events-end'] === 'true';
  });
  return kept.length > 0 ? kept : '';
}

/** The rules of a review come in no order. */
function withSortedRules(body: unknown): unknown {
  const review = body as { kind?: string; status?: Record<string, unknown> };
  if (review.kind !== 'SelfSubjectRulesReview' || !review.status) return body;
  const text = (rule: object): string => JSON.stringify(rule, Object.keys(rule).sort());
  const status = { ...review.status };
  for (const [k, rules] of Object.entries(status)) {
    if (Array.isArray(rules)) status[k] = rules.toSorted((x, y) => (text(x) < text(y) ? -1 : 1));
  }
  return { ...review, status };
}

/** The conflicts of an apply come in no order, although its message has one. */
function withSortedConflicts(body: unknown): unknown {
  const { details } = body as Partial<Status>;
  if (details?.causes?.[0]?.reason !== 'FieldManagerConflict') return body;
  const causes = details.causes.toSorted((x, y) => (x.message < y.message ? -1 : 1));
  return { ...(body as Status), details: { ...details, causes } };
}

function withoutOwners(v: unknown): unknown {
  if (Array.isArray(v)) return v.map(withoutOwners);
  if (!isMap(v)) return v;
  const kept = Object.entries(v).filter(([k]) => k !== 'managedFields');
  return Object.fromEntries(kept.map(([k, x]) => [k, withoutOwners(x)]));
}
