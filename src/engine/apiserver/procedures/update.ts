import { equalJson } from '../../go/json/jsonValue.ts';
import { decode } from '../../api/fields/decode.ts';
import type { KubeObject } from '../../api/meta/ObjectMeta.ts';
import type { SimTime } from '../../sim/time.ts';
import { admissionWarnings, admit, validateAdmission } from '../admission/chain.ts';
import { sameOwners } from '../apply/Managers.ts';
import { applyRequest } from '../apply/applyRequest.ts';
import { tracked, withOwnersOf } from '../apply/ownership.ts';
import type { BodyType } from '../body/readAs.ts';
import { decodeObject } from '../body/decodeObject.ts';
import { readBody, tooLarge } from '../body/readBody.ts';
import { checkWriteOptions, fieldValidation, isDryRun } from '../options/writeOptions.ts';
import { applyPatch, isApply, patchType } from '../body/applyPatch.ts';
import { parseVersion } from '../query.ts';
import type { ApiResponse } from '../../api/Request.ts';
import type { RequestContext } from '../RequestContext.ts';
import { contextOf } from '../RequestContext.ts';
import {
  MODIFIED,
  conflict,
  failedPrecondition,
  isResponse,
  notFound,
  plainError,
  unsupportedMediaType,
  versionRequired,
  warned,
} from '../status.ts';
import { storageKey } from '../storage.ts';
import { allocated } from '../strategy/allocated.ts';
import { beforeUpdate } from '../strategy/beforeUpdate.ts';
import { checkName, inNamespace, metaOf } from '../strategy/metaOf.ts';
import { onceOwned } from '../strategy/onceOwned.ts';
import type { Endpoint } from '../subresources/Endpoint.ts';
import { endpointOf } from '../subresources/endpoints.ts';
import type { Environment, Outcome, Procedure, Task } from '../Task.ts';
import { behindQuotas } from './charge.ts';
import { prepareNew } from './create.ts';
import { answer, attributes, joined } from './writing.ts';
import { withReadDefaults } from '../custom/withReadDefaults.ts';

/** A PUT's object as decoded, or the type of a patch that is applied to the current object. */
type Updating = (Asked | { readonly patch: string }) & {
  /** True when the quotas have been charged. */
  readonly charged?: true;
};

/** The object that a request makes of the current one. */
interface Asked {
  readonly object: KubeObject;
  readonly warnings: readonly string[];
}

/** Returns the type of an endpoint's bodies, in the requested version. */
function bodyOf(c: RequestContext, e: Endpoint): BodyType {
  return (e.body === c.kind && c.info.alternative) || e.body;
}

function asStored(c: RequestContext, e: Endpoint, o: KubeObject): KubeObject {
  return e.body === c.kind && c.info.alternative ? c.info.alternative.toStored(o) : o;
}

/** Returns the object as patches at an endpoint see it. */
function target(c: RequestContext, e: Endpoint, old: KubeObject): KubeObject {
  if (e.shown) return e.shown(old, c.kind);
  return c.info.alternative ? c.info.alternative.fromStored(old) : old;
}

function decodePut(c: RequestContext, e: Endpoint): Asked | ApiResponse {
  const { request } = c;
  const refusal = tooLarge(request.body) ?? checkWriteOptions(request, 'UpdateOptions');
  if (refusal) return refusal;
  const body = readBody(request, e.body.kind);
  if ('code' in body) return body;
  const decoded = decodeObject(body, bodyOf(c, e), fieldValidation(request));
  if ('code' in decoded) return decoded;
  const object = asStored(c, e, decoded.object);
  return placed(c, { object, warnings: decoded.warnings });
}

function checkPatch(c: RequestContext): string | ApiResponse {
  const type = patchType(c.request);
  if (type === undefined) return unsupportedMediaType();
  const refusal = tooLarge(c.request.body);
  return refusal ?? checkWriteOptions(c.request, 'PatchOptions', isApply(type)) ?? type;
}

/** Handles a PUT or PATCH of an object or of one of its subresources. */
export function beginUpdate(c: RequestContext): Task<Updating> | ApiResponse {
  const e = endpointOf(c.kind, c.info.subresource)!;
  const asked = c.request.method === 'PUT' ? decodePut(c, e) : checkPatch(c);
  if (typeof asked !== 'string' && 'code' in asked) return asked;
  return {
    call: c.call,
    procedure: 'update',
    key: storageKey(c.kind, c.info.namespace, c.info.name),
    data: typeof asked === 'string' ? { patch: asked } : asked,
    dryRun: isDryRun(c.request),
  };
}

function askedOf(
  c: RequestContext,
  e: Endpoint,
  data: Updating,
  { old, now }: { readonly old: KubeObject; readonly now: SimTime },
): Asked | ApiResponse {
  if ('object' in data) return data;
  const patched = isApply(data.patch)
    ? applyRequest(c, old, now)
    : applyPatch(c.request, data.patch, target(c, e, old), bodyOf(c, e));
  if ('code' in patched) return patched;
  const object = isApply(data.patch) ? patched.object : asStored(c, e, patched.object);
  return placed(c, { object, warnings: patched.warnings });
}

/** Checks that the sent or patched object has the path's namespace and name. */
function placed(c: RequestContext, patched: Asked): Asked | ApiResponse {
  const object = inNamespace(patched.object, c.kind, c.info);
  if (isResponse(object)) return warned(object, patched.warnings);
  const refusal = checkName(object, c.info.name);
  if (refusal) return warned(refusal, patched.warnings);
  const when = c.request.method === 'PATCH' ? ' after mutating admission happens' : '';
  return onceOwned({ object, warnings: patched.warnings }, when);
}

/** Treats the uid in a PUT's object as a precondition. */
function checkUid(
  c: RequestContext,
  key: string,
  data: Updating,
  old: KubeObject,
): ApiResponse | undefined {
  if (!('object' in data)) return undefined;
  return failedPrecondition(c.kind, key, { uid: metaOf(data.object).uid ?? '' }, metaOf(old));
}

/** Rejects a stale resourceVersion. Only some kinds allow an update without one. */
function checkVersion(
  c: RequestContext,
  object: KubeObject,
  old: KubeObject,
): ApiResponse | undefined {
  const asked = metaOf(object).resourceVersion ?? '';
  const has = metaOf(old).resourceVersion;
  if (asked === has) return undefined;
  const version = asked === '' ? 0 : parseVersion(asked);
  if (typeof version === 'string') return plainError(version);
  if (version !== 0) return conflict(c.kind, c.info.name, MODIFIED);
  return c.kind.unconditionalUpdate ? undefined : versionRequired(c.kind, c.info.name);
}

/**
 * Whether an object is marked for deletion and nothing blocks its removal any more.
 * Models: store.go ShouldDeleteDuringUpdate
 */
function isReleased(object: KubeObject, old: KubeObject): boolean {
  const was = metaOf(old);
  if (was.deletionTimestamp === undefined || (was.deletionGracePeriodSeconds ?? 0) > 0)
    return false;
  if ((metaOf(object).finalizers?.length ?? 0) > 0) return false;
  const spec = (object as { spec?: { finalizers?: readonly string[] } }).spec;
  return object.kind !== 'Namespace' || (spec?.finalizers?.length ?? 0) === 0;
}

function change(task: Task<Updating>, old: KubeObject, env: Environment): Outcome {
  const c = contextOf(task.call);
  const e = endpointOf(c.kind, c.info.subresource)!;
  const other = checkUid(c, task.key, task.data, old);
  if (other) return answer(other, 'object' in task.data ? task.data.warnings : undefined);
  const asked = askedOf(c, e, task.data, { old, now: env.now });
  if ('code' in asked) return answer(asked);
  const { warnings } = asked;
  const merged = e.merge?.(asked.object, old, c.kind, env.now) ?? asked.object;
  if (isResponse(merged)) return answer(merged, warnings);
  const isFinal = e.status === true || (e.merge && c.kind.custom);
  const defaulted = isFinal ? merged : c.kind.defaults(merged);
  env.witness?.(c.call, { step: 'defaulted', before: merged, after: defaulted });
  const owned = withOwners(c, e, task, {
    o: { asked: asked.object, defaulted, old },
    now: env.now,
  });
  const admitted = admit(attributes(c, 'UPDATE', owned, { old, dryRun: task.dryRun }), env);
  if ('code' in admitted) return answer(admitted, warnings);
  const stale = checkVersion(c, admitted.object!, old);
  if (stale) return answer(stale, warnings);
  const main = e.status !== true && !e.merge;
  const ready = main
    ? allocated(c.kind, admitted.object!, { old, env, dryRun: task.dryRun })
    : admitted.object!;
  if (isResponse(ready)) return answer(ready, warnings);
  const strict = main && c.info.alternative?.validateUpdate;
  const rules = strict ? { ...e, validate: strict } : e;
  const changed = beforeUpdate(c.kind, ready, old, { rules, now: env.now });
  const spared = c.kind.custom?.ruleWarnings?.(isResponse(changed) ? ready : changed, old);
  if (isResponse(changed)) return answer(changed, joined(warnings, spared));
  const object = changed === old ? old : asRead(c, e, changed);
  const attrs = attributes(c, 'UPDATE', object, { old, dryRun: task.dryRun });
  const refusal = validateAdmission(attrs, env);
  // Of the `/status` endpoints only a Node's repeats the warnings about the spec.
  const own = e.status && c.kind.kind !== 'Node' ? undefined : c.kind.warnings?.(object, old);
  if (refusal) return answer(refusal, joined(warnings, own));
  const all = joined(joined(warnings, spared), own, admissionWarnings(attrs, env));
  if (isReleased(object, old)) return { do: 'delete', instead: object, warnings: all };
  if (object === old || equalJson(object, old) || isOnlyTouched(object, old))
    return answer(shownAs(c, e, old), all);
  return { do: 'put', object, warnings: all };
}

/**
 * Normalizes the object as a read would: drops empty lists and maps, and applies defaults after a
 * status update.
 */
function asRead(c: RequestContext, e: Endpoint, o: KubeObject): KubeObject {
  if (c.kind.custom) return o;
  const needsDefaults = e.status === true && typeof c.request.body === 'string';
  return decode(c.kind.fields, needsDefaults ? c.kind.defaults(o) : o).value as KubeObject;
}

interface WithOwnersInput {
  readonly o: {
    readonly asked: KubeObject;
    readonly defaulted: KubeObject;
    readonly old: KubeObject;
  };
  readonly now: SimTime;
}

/**
 * Sets the managed fields. An apply has computed them; otherwise they follow from the requested
 * object, before the endpoint restores the fields that it may not change.
 */
function withOwners(
  c: RequestContext,
  e: Endpoint,
  task: Task<Updating>,
  { o, now }: WithOwnersInput,
): KubeObject {
  const { data } = task;
  const applied = 'patch' in data && isApply(data.patch);
  const seen = e.merge && !e.shown ? c.kind.defaults(o.asked) : o.defaulted;
  const from = applied ? o.asked : tracked(c, seen, o.old, now);
  return withOwnersOf(o.defaulted, from);
}

/**
 * Whether only the timestamps of the managed fields differ.
 * Models: IgnoreManagedFieldsTimestampsTransformer
 */
function isOnlyTouched(object: KubeObject, old: KubeObject): boolean {
  if (metaOf(object).managedFields === metaOf(old).managedFields) return false;
  const { managedFields, ...meta } = metaOf(object);
  const { managedFields: had, ...was } = metaOf(old);
  if (!sameOwners(managedFields, had)) return false;
  return equalJson({ ...object, metadata: meta }, { ...old, metadata: was });
}

function shownAs(c: RequestContext, e: Endpoint, object: KubeObject): ApiResponse {
  return { code: 200, body: e.shown?.(object, c.kind) ?? object };
}

/** Creates the object of an apply that does not exist yet. */
function createApplied(c: RequestContext, env: Environment): Outcome {
  const config = applyRequest(c, undefined, env.now);
  if ('code' in config) return answer(config);
  const { uid } = metaOf(config.object);
  if (uid) {
    const why = `uid mismatch: the provided object specified uid ${uid}, and no existing object was found`;
    return answer(conflict(c.kind, c.info.name, why));
  }
  const asked = placed(c, config);
  if ('code' in asked) return answer(asked);
  const { resourceVersion: _, ...metadata } = metaOf(asked.object);
  const object = prepareNew(c, { ...asked.object, metadata }, env, true);
  if (isResponse(object)) return answer(object, asked.warnings);
  const created = attributes(c, 'CREATE', object, { old: undefined, dryRun: isDryRun(c.request) });
  const warnings = joined(
    asked.warnings,
    c.kind.warnings?.(object, undefined),
    admissionWarnings(created, env),
  );
  return { do: 'put', object, warnings };
}

function createInstead(task: Task<Updating>, env: Environment): Outcome {
  const c = contextOf(task.call);
  const { data } = task;
  if ('patch' in data && isApply(data.patch) && c.info.subresource === '') {
    return createApplied(c, env);
  }
  if (!('object' in data) || !c.kind.createOnUpdate || c.info.subresource !== '') {
    return answer(notFound(c.kind, c.info.name), 'object' in data ? data.warnings : undefined);
  }
  const object = prepareNew(c, data.object, env);
  if (isResponse(object)) return answer(object, data.warnings);
  return {
    do: 'put',
    object,
    warnings: joined(data.warnings, c.kind.warnings?.(object, undefined)),
  };
}

/** Models: generic/registry/store.go Update */
export const UPDATE: Procedure<Updating> = {
  compute(task, current, env) {
    const c = contextOf(task.call);
    const old = current && withReadDefaults(c.kind, current);
    const outcome = old ? change(task, old, env) : createInstead(task, env);
    if (outcome.do !== 'put' || task.data.charged || c.info.subresource === 'status')
      return outcome;
    const again = { ...task, data: { ...task.data, charged: true } };
    const first = behindQuotas(c, { object: outcome.object, old }, again, env);
    return first === again ? outcome : { do: 'next', task: first };
  },
  done(task, result) {
    const c = contextOf(task.call);
    const e = endpointOf(c.kind, c.info.subresource)!;
    const shown = shownAs(c, e, result.object);
    const response = result.created ? { ...shown, code: 201 } : shown;
    return { response: warned(response, result.warnings) };
  },
};
