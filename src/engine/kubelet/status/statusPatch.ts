import { equalJson } from '../../go/json/jsonValue.ts';
import type { PodStatus } from '../../api/core/pod/fields.ts';

type Rec = Readonly<Record<string, unknown>>;

/** Lists that a strategic merge patch merges element by element, with their key. */
const MERGED: Readonly<Record<string, string>> = {
  conditions: 'type',
  podIPs: 'ip',
  hostIPs: 'ip',
};

/** Returns changed fields, and `null` for removed ones; undefined when there are none. */
function objectPatch(old: Rec, now: Rec): Rec | undefined {
  let out: Record<string, unknown> | undefined;
  for (const k in now)
    if (now[k] !== undefined && !equalJson(old[k], now[k])) (out ??= {})[k] = now[k];
  // An unset time is stored as `null`.
  for (const k in old)
    if ((old[k] ?? null) !== null && now[k] === undefined) (out ??= {})[k] = null;
  return out;
}

function withKey(list: readonly Rec[], key: string, value: unknown): Rec | undefined {
  for (const x of list) if (x[key] === value) return x;
  return undefined;
}

function listPatch(old: readonly Rec[], now: readonly Rec[], key: string): readonly Rec[] {
  const out: Rec[] = [];
  // The server orders a list by the elements that the patch names.
  const isReordered = old.length !== now.length || now.some((x, i) => x[key] !== old[i]![key]);
  for (const x of now) {
    const before = withKey(old, key, x[key]);
    const patch = before && objectPatch(before, x);
    if (!before) out.push(x);
    else if (patch || (isReordered && !equalJson(before, x))) out.push({ ...patch, [key]: x[key] });
  }
  for (const x of isReordered ? old : []) {
    if (!withKey(now, key, x[key])) out.push({ [key]: x[key], $patch: 'delete' });
  }
  return out;
}

/**
 * Returns the strategic merge patch from a status to another, or undefined when they are equal.
 * Models: pkg/util/pod PatchPodStatus
 */
export function statusPatch(old: PodStatus, now: PodStatus): Rec | undefined {
  const [a, b] = [old as Rec, now as Rec];
  let out: Record<string, unknown> | undefined;
  for (const k in a) if (!equalJson(a[k], b[k])) (out ??= {})[k] = fieldPatch(k, a[k], b[k]);
  for (const k in b) {
    if (!(k in a) && b[k] !== undefined) (out ??= {})[k] = fieldPatch(k, undefined, b[k]);
  }
  return out;
}

function fieldPatch(k: string, old: unknown, now: unknown): unknown {
  if (now === undefined) return null;
  const key = MERGED[k];
  return key === undefined
    ? whole(old, now)
    : listPatch((old ?? []) as Rec[], (now ?? []) as Rec[], key);
}

/** The server merges maps too, so the patch must list removed keys. */
function whole(old: unknown, now: unknown): unknown {
  if (typeof now !== 'object' || now === null || Array.isArray(now)) return now;
  const before = (old ?? {}) as Rec;
  const out: Record<string, unknown> = { ...(now as Rec) };
  for (const k of Object.keys(before)) {
    if (out[k] === undefined) out[k] = null;
    else out[k] = whole(before[k], out[k]);
  }
  return out;
}
