import { equalJson } from '../../go/json/jsonValue.ts';
import type { Kind } from '../../api/Kind.ts';
import type { FieldError } from '../../api/meta/FieldError.ts';
import type { KubeObject, ObjectMeta } from '../../api/meta/ObjectMeta.ts';
import {
  pathSegment,
  isUnqualifiedFinalizer,
  validateObjectMeta,
  validateObjectMetaUpdate,
} from '../../api/meta/validateObjectMeta.ts';
import type { SimTime } from '../../sim/time.ts';
import type { ApiResponse } from '../../api/Request.ts';
import { invalidObject } from '../status.ts';
import { metaOf } from './metaOf.ts';

/** Restores the metadata that a client may not change from the stored object. */
function keptMeta(given: ObjectMeta, old: ObjectMeta): ObjectMeta {
  if (given === old) return old;
  const { selfLink: _, ...rest } = given;
  const uid = given.uid || old.uid;
  const deletionTimestamp = old.deletionTimestamp ?? given.deletionTimestamp;
  const grace = given.deletionGracePeriodSeconds ?? old.deletionGracePeriodSeconds;
  const meta: Record<string, unknown> = { ...rest };
  setOrDrop(meta, 'uid', uid);
  setOrDrop(meta, 'resourceVersion', old.resourceVersion);
  setOrDrop(meta, 'generation', old.generation);
  setOrDrop(meta, 'creationTimestamp', old.creationTimestamp ?? given.creationTimestamp);
  setOrDrop(meta, 'deletionTimestamp', deletionTimestamp);
  setOrDrop(meta, 'deletionGracePeriodSeconds', grace);
  return equalJson(meta, old) ? old : (meta as ObjectMeta);
}

function setOrDrop(o: Record<string, unknown>, k: string, v: unknown): void {
  if (v === undefined) delete o[k];
  else o[k] = v;
}

/** Reuses the old object's parts where the new ones are equal. */
function sharing(o: KubeObject, old: KubeObject): KubeObject {
  const now = o as Readonly<Record<string, unknown>>;
  const was = old as Readonly<Record<string, unknown>>;
  let out: Record<string, unknown> | undefined;
  let same = true;
  for (const k in now) {
    if (now[k] === was[k]) continue;
    if (!equalJson(now[k], was[k])) same = false;
    else (out ??= { ...now })[k] = was[k];
  }
  for (const k in was) if (was[k] !== undefined && now[k] === undefined) same = false;
  return same ? old : ((out ?? o) as KubeObject);
}

/** The rules for an update: the kind's, those of `/status`, or a subresource's own. */
export interface ChangeRules {
  readonly status?: boolean;
  readonly prepare?: Kind['prepareForUpdate'];
  readonly validate?: Kind['validateUpdate'];
}

function ownErrors(
  kind: Kind,
  object: KubeObject,
  old: KubeObject,
  rules: ChangeRules,
): readonly FieldError[] {
  if (rules.validate) return rules.validate(object, old);
  if (rules.status) return kind.validateStatusUpdate?.(object, old) ?? [];
  return kind.validateUpdate(object, old);
}

/** Kinds whose updates first run the validation for new objects. */
const CHECKED_AS_NEW = new Set([
  'Job',
  'Namespace',
  'Node',
  'PersistentVolume',
  'PersistentVolumeClaim',
  'ReplicationController',
  'Role',
  'ClusterRole',
  'RoleBinding',
  'ClusterRoleBinding',
  'StorageClass',
  'CSIStorageCapacity',
  'CertificateSigningRequest',
  'IPAddress',
  'ResourceClaimTemplate',
  'RuntimeClass',
]);

/** Kinds whose own validation of an update does not compare the metadata with the old. */
const ONLY_AS_NEW = new Set([
  'LimitRange',
  'PodDisruptionBudget',
  'EndpointSlice',
  'CSINode',
  'VolumeAttachment',
  'FlowSchema',
  'PriorityLevelConfiguration',
  'MutatingAdmissionPolicy',
  'MutatingAdmissionPolicyBinding',
  'MutatingWebhookConfiguration',
  'ValidatingAdmissionPolicy',
  'ValidatingAdmissionPolicyBinding',
  'ValidatingWebhookConfiguration',
]);

/** Kinds whose updates check their immutable fields before they run the validation for new objects. */
const IMMUTABLE_FIRST = new Set(['ConfigMap', 'Secret', 'IngressClass', 'VolumeAttributesClass']);

/** Kinds that do not require well-known finalizers. */
const ANY_FINALIZER = new Set(['Lease', 'RuntimeClass', 'CustomResourceDefinition']);

/** Counts the leading errors of an update that validation of a new object also reports. */
function sharedErrors(kind: Kind, object: KubeObject, own: readonly FieldError[]): number {
  if (!CHECKED_AS_NEW.has(kind.kind)) return 0;
  const before = kind.validate(object);
  return before.every((e, i) => e.message === own[i]?.message) ? before.length : 0;
}

/**
 * Returns errors in upstream's order: the common ones, then the kind's, whose validation checks the
 * metadata once or twice more.
 */
function errorsOf(
  kind: Kind,
  object: KubeObject,
  old: KubeObject,
  rules: ChangeRules,
): readonly FieldError[] {
  const meta = metaOf(object);
  const was = metaOf(old);
  const own = ownErrors(kind, object, old, rules);
  if (meta === was) return own;
  const change = validateObjectMetaUpdate(meta, was);
  const whole = validateObjectMeta(meta, kind.namespaced, pathSegment);
  const strict = meta.generateName !== was.generateName;
  const named = strict ? validateObjectMeta(meta, kind.namespaced, kind.validateName) : whole;
  if (own.length + change.length + whole.length + named.length === 0) return own;
  const common = whole.filter((e) => !isUnqualifiedFinalizer(e));
  const finalizers =
    kind.custom || ANY_FINALIZER.has(kind.kind) ? [] : whole.filter(isUnqualifiedFinalizer);
  const changed = [...change, ...finalizers];
  const checked = [...named.filter((e) => !isUnqualifiedFinalizer(e)), ...finalizers];
  const again = rules.status || kind.updateSparesMeta ? [] : checked;
  if (rules.status || rules.validate) return [...common, ...change, ...changed, ...again, ...own];
  if (ONLY_AS_NEW.has(kind.kind)) return [...common, ...change, ...again, ...own];
  if (IMMUTABLE_FIRST.has(kind.kind)) {
    const at = Math.max(0, own.length - kind.validate(object).length);
    return [...common, ...change, ...changed, ...own.toSpliced(at, 0, ...again)];
  }
  const count = sharedErrors(kind, object, own);
  const early = CHECKED_AS_NEW.has(kind.kind) ? [...again, ...own.slice(0, count)] : [];
  const late = CHECKED_AS_NEW.has(kind.kind) ? own.slice(count) : [...again, ...own];
  return [...common, ...change, ...early, ...changed, ...late];
}

/**
 * Prepares and validates an update. Returns the object to store, an error, or `old` itself when
 * nothing changes.
 * Models: apiserver pkg/registry/rest BeforeUpdate
 */
export function beforeUpdate(
  kind: Kind,
  given: KubeObject,
  old: KubeObject,
  { rules, now }: { readonly rules: ChangeRules; readonly now: SimTime },
): KubeObject | ApiResponse {
  const metadata = keptMeta(metaOf(given), metaOf(old));
  const kept = metadata === given.metadata ? given : { ...given, metadata };
  const shared = sharing(kept, old);
  const own = rules.status ? kind.prepareForStatusUpdate! : kind.prepareForUpdate;
  const object = (rules.prepare ?? own)(shared, old, now);
  const errors = errorsOf(kind, object, old, rules);
  if (errors.length > 0) return invalidObject(kind, metaOf(old).name ?? '', errors);
  return sharing(object, old);
}
