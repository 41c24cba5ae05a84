import { isRolloutComplete, rolloutOf } from '../../../engine/api/helpers/rollout.ts';
import type { Stored, Typed } from './stored.ts';

/** An object's progress towards its desired state. */
export type ObjectState =
  /** A rollout, or a Job's completions. */
  | {
      readonly what: 'rollout' | 'job';
      readonly done: boolean;
      readonly ready: number;
      readonly wanted: number;
    }
  /** A claim; `by` is its volume, `waits`: it is bound once a Pod uses it. */
  | {
      readonly what: 'claim';
      readonly done: boolean;
      readonly by: string;
      readonly waits: boolean;
    }
  /** A Service with a selector, and its endpoints. */
  | {
      readonly what: 'endpoints';
      readonly done: boolean;
      readonly ready: number;
      readonly wanted: number;
    };

interface Loose {
  readonly spec?: {
    readonly completions?: number;
    readonly selector?: object;
    readonly volumeName?: string;
  };
  readonly status?: Readonly<Record<string, unknown>>;
  readonly endpoints?: readonly { readonly conditions?: { readonly ready?: boolean } }[];
}

const SERVICE_NAME = 'kubernetes.io/service-name';

function rollout(o: Typed): ObjectState {
  const r = rolloutOf(o);
  // A partition or OnDelete keeps old Pods of a StatefulSet for good.
  const counts = o.kind === 'StatefulSet' ? { ...r, updated: r.total } : r;
  const needsAvailable = o.kind === 'Deployment' || o.kind === 'DaemonSet';
  const done = isRolloutComplete(counts, needsAvailable ? 'available' : 'ready');
  return { what: 'rollout', done, ready: r.ready, wanted: r.wanted };
}

function endpoints(service: Typed, s: Stored): ObjectState | undefined {
  const { selector } = (service as Loose).spec ?? {};
  if (!selector || Object.keys(selector).length === 0) return undefined;
  const slices = (s.owned.get(service.metadata?.uid ?? '') ?? []).filter(
    (o) => o.metadata?.labels?.[SERVICE_NAME] === service.metadata?.name,
  );
  const all = slices.flatMap((o) => (o as Loose).endpoints ?? []);
  const ready = all.filter((e) => e.conditions?.ready !== false).length;
  return { what: 'endpoints', done: ready > 0, ready, wanted: all.length };
}

function claim(o: Typed, s: Stored): ObjectState {
  const { spec, status } = o as Loose;
  const waits = s.events.some(
    (e) => e.involvedObject?.uid === o.metadata?.uid && e.reason === 'WaitForFirstConsumer',
  );
  const done = status?.['phase'] === 'Bound';
  return { what: 'claim', done, by: spec?.volumeName ?? '', waits };
}

/** Returns an object's state if its kind has one. Rollouts follow `kubectl rollout status`. */
export function objectState(o: Typed, s: Stored): ObjectState | undefined {
  const { spec, status } = o as Loose;
  switch (o.kind) {
    case 'Deployment':
    case 'StatefulSet':
    case 'ReplicaSet':
    case 'DaemonSet':
      return rollout(o);
    case 'Job': {
      const ready = (status?.['succeeded'] as number | undefined) ?? 0;
      const wanted = spec?.completions ?? 1;
      return { what: 'job', done: ready >= wanted, ready, wanted };
    }
    case 'PersistentVolumeClaim':
      return claim(o, s);
    case 'Service':
      return endpoints(o, s);
    default:
      return undefined;
  }
}
