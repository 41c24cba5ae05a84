import type { KubeEvent } from '../../../engine/api/core/event/fields.ts';
import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import type { RecordedChange, RecordedEvent } from './tracesFormat.ts';
import { diffOf } from './tracesFormat.ts';
import { ReplayCanon } from './tracesNames.ts';

/** Who made a request, and its verb and subresource. */
export interface Asked {
  readonly actor: string;
  readonly did: string;
}

/** A write to the store, at `t` seconds of the scenario. */
export interface Write {
  readonly t: number;
  readonly object: KubeObject;
  readonly old: KubeObject | undefined;
  readonly isRemoved: boolean;
  readonly asked: Asked | undefined;
}

interface Series {
  readonly series?: { readonly count?: number };
}

/** Time in seconds for which a removal delayed by finalizers is attributed to the deletion. */
const FRESH_S = 3.1;

/** Returns the controller that acts by this service account. */
export function accountOf(username: string): string | undefined {
  return /^system:serviceaccount:kube-system:(.+)$/.exec(username)?.[1];
}

/**
 * Attributes writes that the API server makes while serving a request to the server itself.
 * Recordings have no actor for an eviction's changes to its Pod.
 */
function ownDoing({ object: { kind }, old }: Write, asked: Asked | undefined): Asked | undefined {
  if (kind === 'Pod' && asked?.did === 'create eviction') return undefined;
  const budget = kind === 'PodDisruptionBudget' && asked?.did === 'create eviction';
  const quota = kind === 'ResourceQuota' && old !== undefined && asked?.did === 'create';
  return budget || quota ? { actor: 'apiserver', did: 'update status' } : asked;
}

/** Removes the fields that recordings omit. */
function trimmed(o: unknown): unknown {
  const { kind: _, apiVersion: __, ...rest } = o as Rec;
  const {
    managedFields: _m,
    uid: _u,
    resourceVersion: _r,
    ...metadata
  } = (rest['metadata'] ?? {}) as Rec;
  const owners = (metadata['ownerReferences'] as readonly Rec[] | undefined)?.map(
    ({ uid: _x, ...ref }) => ref,
  );
  const out: Rec = {
    ...rest,
    metadata: owners ? { ...metadata, ownerReferences: owners } : metadata,
  };
  return withoutNoise(out);
}

type Rec = Readonly<Record<string, unknown>>;

const TOKEN_VOLUME = /^kube-api-access-/;
const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';

/** Drops the token volume, the last-applied annotation and image ids, wherever they occur. */
function withoutNoise(o: unknown): unknown {
  if (Array.isArray(o)) return o.filter((x) => !isToken(x)).map(withoutNoise);
  if (typeof o !== 'object' || o === null) return o;
  const out: Record<string, unknown> = {};
  for (const [k, v] of Object.entries(o)) {
    if (k === 'imageID' || k === LAST_APPLIED || v === undefined) continue;
    const kept = withoutNoise(v);
    const list = k === 'volumes' || k === 'volumeMounts' || k === 'annotations';
    if (list && Object.keys(kept as object).length === 0) continue;
    out[k] = kept;
  }
  return out;
}

function isToken(x: unknown): boolean {
  const name = (x as { name?: unknown } | null)?.name;
  return typeof name === 'string' && TOKEN_VOLUME.test(name);
}

/** Turns the writes of a simulated or a real cluster into the changes and events of a recording. */
export class TracesTimeline {
  readonly canon = new ReplayCanon();
  readonly changes: RecordedChange[] = [];
  readonly events: RecordedEvent[] = [];
  readonly #deleters = new Map<string, { readonly asked: Asked; readonly t: number }>();

  /** Forgets what happened before the scenario's clock started. */
  clear(): void {
    this.changes.length = 0;
    this.events.length = 0;
  }

  take(write: Write): void {
    const { t, object, old, isRemoved } = write;
    const { kind = '', metadata: { name = '', namespace = '' } = {} } = object;
    this.canon.learn(object);
    if (kind === 'Event') {
      if (!isRemoved) this.#takeEvent(t, object as KubeEvent & Series);
      return;
    }
    const asked = ownDoing(write, this.#blamed(`${kind}/${namespace}/${name}`, write));
    const base = { t, actor: asked?.actor ?? null, did: asked?.did ?? null, kind, name, namespace };
    if (isRemoved) this.changes.push({ ...base, type: 'DELETED', diff: {} });
    else if (!old) this.changes.push({ ...base, type: 'ADDED', object: trimmed(object) });
    else {
      const diff = diffOf(trimmed(old), trimmed(object));
      if (Object.keys(diff).length > 0) this.changes.push({ ...base, type: 'MODIFIED', diff });
    }
  }

  #takeEvent(t: number, event: KubeEvent & Series): void {
    const { involvedObject: about = {}, source, series, ...e } = event;
    const path = about.fieldPath ? `:${about.fieldPath}` : '';
    this.events.push({
      t,
      type: e.type ?? '',
      reason: e.reason ?? '',
      from: source?.component || e.reportingComponent || '',
      object: `${about.kind}/${about.name}${path}`,
      message: e.message ?? '',
      count: series?.count ?? e.count ?? 1,
      namespace: about.namespace ?? '',
    });
  }

  /**
   * Attributes a change to a request. A removal after the last finalizer belongs to the deleter
   * while the deletion is recent, and to no actor later.
   */
  #blamed(key: string, { t, asked, isRemoved }: Write): Asked | undefined {
    const deletes = asked?.did.startsWith('delete') ?? false;
    if (!isRemoved && deletes) this.#deleters.set(key, { asked: asked!, t });
    if (!isRemoved || deletes) return asked;
    const d = this.#deleters.get(key);
    if (!d) return asked;
    return t - d.t < FRESH_S ? d.asked : undefined;
  }
}
