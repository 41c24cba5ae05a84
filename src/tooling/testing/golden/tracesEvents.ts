import type { Found } from './tracesCompare.ts';
import type { RecordedEvent } from './tracesFormat.ts';
import type { Canon } from './tracesNames.ts';

interface Counted {
  readonly count: number;
  readonly first: number;
}

const COMBINED = '(combined from similar events)';

/** Returns a key that identifies an Event object, ignoring the randomly chosen node. */
function ownKey(e: RecordedEvent, n: number): string {
  const who = `${e.object} ${e.from} ${e.reason}`;
  if (e.message.startsWith(COMBINED)) return `${who} ${COMBINED}`;
  // A name that was never assigned is a different one each time.
  if (e.message.includes('<p?>') && e.change !== 'MODIFIED') return `${who} ${n} ${e.message}`;
  return `${who} ${e.message.replace(/\b(?:worker-\d+|control-plane)$/, '')}`;
}

/** Highest counts of each event, summed over the objects that the name may mean. */
function countsOf(events: readonly RecordedEvent[], canon: Canon): Map<string, Counted> {
  const single = new Map<string, Counted & { key: string }>();
  for (const e of events) {
    // Whether a node's caches are filled before its first Pod comes is a race.
    if (e.message.includes('failed to sync configmap cache')) continue;
    const what = `${e.type} ${e.reason} (${e.from}): ${canon.text(e.message)}`;
    const key = `${canon.text(e.object)} ${what}`;
    const own = ownKey(e, single.size);
    const old = single.get(own);
    const count = Math.max(old?.count ?? 0, e.count ?? 1);
    single.set(own, { key, count, first: old?.first ?? e.t });
  }
  const out = new Map<string, Counted>();
  for (const { key, count, first } of single.values()) {
    const old = out.get(key);
    out.set(key, {
      count: count + (old?.count ?? 0),
      first: Math.min(first, old?.first ?? first),
    });
  }
  return out;
}

/** Counts of what repeats with jitter may differ a little; others may not. */
function near(expected: number, got: number): boolean {
  return Math.abs(expected - got) <= (expected < 3 ? 0 : Math.max(1, expected / 4));
}

/** Returns the first difference between two sets of events: texts and counts. */
export function eventsDifference(
  expected: readonly RecordedEvent[],
  canon: Canon,
  got: readonly RecordedEvent[],
  { gotCanon, lastT }: { readonly gotCanon: Canon; readonly lastT: number },
): Found | undefined {
  const es = countsOf(expected, canon);
  const gs = countsOf(got, gotCanon);
  for (const [key, e] of es) {
    const g = gs.get(key);
    // The count of a series lags, and neighbours' changes make the scheduler try again.
    if (g && key.includes(' FailedScheduling ')) continue;
    // A kubelet also records these at each attempt to register, before the recording begins.
    if (g && / NodeHas(?:No|Sufficient)/.test(key)) continue;
    if (g && near(e.count, g.count)) continue;
    const path = `event at ${e.first.toFixed(2)}s: ${key}`;
    return { equal: false, path, expected: e.count, got: g?.count ?? similar(key, gs, es) };
  }
  for (const [key, g] of gs) {
    if (es.has(key) || g.first > lastT - 1.7) continue;
    // Node taints are checked every 5 s, so a Pod may or may not arrive before their removal.
    if (key.includes('Cancelling deletion of Pod')) continue;
    const path = `event at ${g.first.toFixed(2)}s: ${key}`;
    return { equal: false, path, expected: 'no such event', got: g.count };
  }
  return undefined;
}

/** Returns an unexpected event about the same object, to show what occurred instead. */
function similar(
  key: string,
  got: ReadonlyMap<string, Counted>,
  expected: ReadonlyMap<string, Counted>,
): string {
  const about = key.split(' ').slice(0, 3).join(' ');
  const other = [...got.keys()].find((k) => k.startsWith(about) && !expected.has(k));
  return other === undefined ? 'not told' : `not told; instead ${other}`;
}
