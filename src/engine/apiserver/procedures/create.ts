import { admissionWarnings, admit, validateAdmission } from '../admission/chain.ts';
import { tracked } from '../apply/ownership.ts';
import { decodeObject } from '../body/decodeObject.ts';
import { readBody, tooLarge } from '../body/readBody.ts';
import type { KubeObject } from '../../api/meta/ObjectMeta.ts';
import { checkWriteOptions, fieldValidation, isDryRun } from '../options/writeOptions.ts';
import type { ApiResponse } from '../../api/Request.ts';
import type { RequestContext } from '../RequestContext.ts';
import { contextOf } from '../RequestContext.ts';
import { alreadyExists, isResponse, plainError, warned, withMessage } from '../status.ts';
import { storageKey } from '../storage.ts';
import { allocated } from '../strategy/allocated.ts';
import { beforeCreate, withSystemFields } from '../strategy/beforeCreate.ts';
import { onceOwned } from '../strategy/onceOwned.ts';
import { inNamespace, metaOf } from '../strategy/metaOf.ts';
import type { Environment, Procedure, Task } from '../Task.ts';
import { behindQuotas } from './charge.ts';
import { answer, attributes, joined } from './writing.ts';

/** A new object that is being stored. */
interface Creating {
  readonly object: KubeObject;
  readonly warnings: readonly string[];
  /** Number of names generated so far; 0 when the name was given. */
  readonly tries: number;
}

/** Maximum number of attempts to generate a free name. */
const TRIES_MAX = 8;

/** Reads and decodes the body of a create; returns a Status on failure. */
function decodeNew(
  c: RequestContext,
): { readonly object: KubeObject; readonly warnings: readonly string[] } | ApiResponse {
  const { request, kind } = c;
  const large = tooLarge(request.body) ?? checkWriteOptions(request, 'CreateOptions');
  if (large) return large;
  const body = readBody(request, kind.kind);
  if ('code' in body) return body;
  const { alternative } = c.info;
  const decoded = decodeObject(body, alternative ?? kind, fieldValidation(request));
  if ('code' in decoded) return decoded;
  const given = alternative ? alternative.toStored(decoded.object) : decoded.object;
  const object = inNamespace(given, kind, c.info);
  if (isResponse(object)) return warned(object, decoded.warnings);
  return onceOwned({ object, warnings: decoded.warnings });
}

/**
 * Runs system fields, defaults, admission and validation for a new object. An applied one already
 * has its managers.
 */
export function prepareNew(
  c: RequestContext,
  given: KubeObject,
  env: Environment,
  applied = false,
): KubeObject | ApiResponse {
  const { kind } = c;
  const dryRun = isDryRun(c.request);
  const named = withSystemFields(given, env.now, env.prng);
  const seen = c.call.admission?.identity;
  const identified = seen ? { ...named, metadata: { ...named.metadata, ...seen } } : named;
  const defaulted = kind.defaults(identified);
  env.witness?.(c.call, { step: 'defaulted', before: identified, after: defaulted });
  const filled = applied ? defaulted : tracked(c, defaulted, undefined, env.now);
  // Upstream generates the name after this part of admission, whose messages use the prefix.
  const { name, generateName } = metaOf(given);
  const asked = attributes(c, 'CREATE', filled, { old: undefined, dryRun });
  const admitted = admit({ ...asked, name: name || generateName || asked.name }, env);
  if ('code' in admitted) return admitted;
  const ready = allocated(kind, admitted.object!, { old: undefined, env, dryRun });
  if (isResponse(ready)) return ready;
  const object = beforeCreate(kind, ready, c.info.alternative?.validate);
  if (isResponse(object)) return object;
  const created = attributes(c, 'CREATE', object, { old: undefined, dryRun });
  const refusal = validateAdmission(created, env);
  return refusal ? warned(refusal, kind.warnings?.(object, undefined) ?? []) : object;
}

function taskFor(
  c: RequestContext,
  object: KubeObject,
  warnings: readonly string[],
  tries: number,
): Task<Creating> {
  const meta = metaOf(object);
  return {
    call: c.call,
    procedure: 'create',
    key: storageKey(c.kind, meta.namespace ?? '', meta.name!),
    data: { object, warnings, tries },
    dryRun: isDryRun(c.request),
  };
}

/** Handles a POST to a collection. */
export function beginCreate(c: RequestContext, env: Environment): Task | ApiResponse {
  const decoded = decodeNew(c);
  if ('code' in decoded) return decoded;
  const given = decoded.object;
  const object = prepareNew(c, given, env);
  if (isResponse(object)) return warned(object, decoded.warnings);
  if (metaOf(given).resourceVersion && !isDryRun(c.request)) {
    return plainError('resourceVersion should not be set on objects to be created');
  }
  const attrs = attributes(c, 'CREATE', object, { old: undefined, dryRun: isDryRun(c.request) });
  const own = c.kind.warnings?.(object, undefined);
  const warnings = joined(decoded.warnings, own, admissionWarnings(attrs, env));
  const task = taskFor(c, object, warnings, metaOf(given).name ? 0 : 1);
  return behindQuotas(c, { object, warnings }, task, env);
}

/** Models: generic/registry/store.go Create, with its retries of generated names */
export const CREATE: Procedure<Creating> = {
  compute(task, current, env) {
    const { object, warnings, tries } = task.data;
    if (!current) return { do: 'put', object, warnings };
    const c = contextOf(task.call);
    if (tries > 0 && tries < TRIES_MAX) {
      const { name: _, ...metadata } = metaOf(object);
      const again = prepareNew(c, { ...object, metadata }, env);
      if (isResponse(again)) return answer(again, warnings);
      return { do: 'next', task: taskFor(c, again, warnings, tries + 1) };
    }
    const exists = alreadyExists(c.kind, metaOf(object).name!);
    const ending = metaOf(current).deletionTimestamp !== undefined;
    return answer(
      ending ? withMessage(exists, (m) => `object is being deleted: ${m}`) : exists,
      warnings,
    );
  },
  done(_task, result) {
    return { response: warned({ code: 201, body: result.object }, result.warnings) };
  },
};
