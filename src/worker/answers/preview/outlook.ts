import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import type { Cluster } from '../../../engine/Cluster.ts';
import { parseRfc3339 } from '../../../engine/sim/rfc3339.ts';
import type { PodClass } from '../../../protocol/rows.ts';
import { objectKey } from '../../read/StoredObjects.ts';
import { eventRow } from '../../rows/eventRow.ts';
import { podRow } from '../../rows/podRow.ts';
import type { ObjectState } from './objectState.ts';
import { objectState } from './objectState.ts';
import type { Since, Stored, Typed } from './stored.ts';
import { readStored } from './stored.ts';

/** Pods and kinds of warnings that are listed of one object. */
const PODS_MAX = 10;
const WARNINGS_MAX = 5;

/** Pods that need attention come first. */
const ORDER: readonly PodClass[] = ['failed', 'waiting', 'unknown', 'progress', 'leaving'];

/** A Pod after the time that the fork ran. */
export interface PodOutlook {
  readonly key: string;
  readonly node: string;
  /** kubectl's STATUS column. */
  readonly status: string;
  readonly class: PodClass;
  readonly restarts: number;
  /** Secondary text beside the status, or ''. */
  readonly note: string;
  /** Seconds until it became ready. Is -1 when it is not ready or already was. */
  readonly readyAfter: number;
}

/** Warnings of one reason: the newest message, and how many objects have one. */
export interface WarningOutlook {
  readonly reason: string;
  readonly message: string;
  readonly objects: number;
}

/** The outcome for one applied object and for everything that it owns. */
export interface ObjectOutlook {
  readonly key: string;
  readonly state?: ObjectState;
  /** Its first Pods, starting with those that need attention. */
  readonly pods: readonly PodOutlook[];
  readonly podCount: number;
  readonly podsGood: number;
  readonly warnings: readonly WarningOutlook[];
}

/** The outcome of applying objects to a cluster. */
export interface Outlook {
  readonly objects: readonly ObjectOutlook[];
  /** Other Pods that were preempted, with the event's message. */
  readonly preempted: readonly { readonly key: string; readonly message: string }[];
}

/** Returns an object and everything that it owns, directly or not. */
function family(root: Typed, owned: Stored['owned']): ReadonlySet<Typed> {
  const all = new Set([root]);
  for (const o of all) for (const child of owned.get(o.metadata?.uid ?? '') ?? []) all.add(child);
  return all;
}

function podOutlook(pod: Pod, since: Since): PodOutlook {
  const { node, status, class: c, restarts, note } = podRow(pod, null, '');
  // A container that exits although it should keep running is restarted repeatedly.
  const ends = c === 'finished' && pod.status?.phase !== 'Succeeded';
  const ready = pod.status?.conditions?.find((x) => x.type === 'Ready' && x.status === 'True');
  const at = parseRfc3339(ready?.lastTransitionTime ?? '') ?? -1;
  // Conditions have whole seconds.
  const readyAfter = at < since.at - 1e6 ? -1 : Math.max(0, Math.round((at - since.at) / 1e6));
  return {
    key: objectKey(pod),
    node,
    status,
    class: ends ? 'failed' : c,
    restarts,
    note,
    readyAfter,
  };
}

function rank(p: PodOutlook): number {
  const i = ORDER.indexOf(p.class);
  return i < 0 ? ORDER.length : i;
}

function warningsOf(keys: ReadonlySet<string>, s: Stored): readonly WarningOutlook[] {
  const byReason = new Map<string, { newest: string; message: string; about: Set<string> }>();
  for (const e of s.events) {
    const { about, type, reason, message, last } = eventRow('', e);
    if (type !== 'Warning' || !keys.has(about)) continue;
    const known = byReason.get(reason) ?? { newest: '', message, about: new Set() };
    known.about.add(about);
    if (last >= known.newest) Object.assign(known, { newest: last, message });
    byReason.set(reason, known);
  }
  const rows = [...byReason].map(([reason, w]) => ({
    reason,
    message: w.message,
    objects: w.about.size,
  }));
  return rows.slice(0, WARNINGS_MAX);
}

function objectOutlook(key: string, s: Stored, since: Since): ObjectOutlook {
  const root = s.byKey.get(key);
  const all = root ? family(root, s.owned) : new Set<Typed>();
  const pods = [...all].filter((o) => o.kind === 'Pod').map((p) => podOutlook(p as Pod, since));
  const state = root && objectState(root, s);
  return {
    key,
    ...(state ? { state } : {}),
    pods: pods.sort((a, b) => rank(a) - rank(b)).slice(0, PODS_MAX),
    podCount: pods.length,
    podsGood: pods.filter((p) => p.class === 'good' || p.class === 'finished').length,
    warnings: warningsOf(new Set([key, ...[...all].map(objectKey)]), s),
  };
}

/** Returns the outcome for the given objects since a moment. */
export function outlook(cluster: Cluster, keys: readonly string[], since: Since): Outlook {
  const stored = readStored(cluster, since);
  const preempted = stored.events
    .map((e) => eventRow('', e))
    .filter((e) => e.reason === 'Preempted')
    .map((e) => ({ key: e.about, message: e.message }));
  return { objects: keys.map((k) => objectOutlook(k, stored, since)), preempted };
}
