import type { Requests } from '../requests.ts';
import { createObject, getObject, sendPatch } from '../requests.ts';
import { missingKindHint } from '../../api/gateway/unmodelled.ts';
import { apiVersionOf } from '../../api/Kind.ts';
import type { KubeObject } from '../../api/meta/ObjectMeta.ts';
import { hasReason, KubectlError, StatusError, withSource } from '../errors.ts';
import { goJson } from '../../go/json/goJson.ts';
import type { Info } from '../manifest/readObjects.ts';
import { infoText } from '../manifest/readObjects.ts';
import { LAST_APPLIED } from '../../api/meta/lastApplied.ts';
import { annotated, lastApplied } from './lastApplied.ts';
import { fieldsOfStruct, threeWayPatch } from './threeWayPatch.ts';
import { EDIT_HEADER, editable } from './editableText.ts';

/** Options of `kubectl apply`. */
export interface ApplyOptions {
  readonly dryRun: 'none' | 'client' | 'server';
  readonly fieldManager: string;
  readonly validate: 'Strict' | 'Warn' | 'Ignore';
  readonly serverSide: boolean;
  readonly forceConflicts: boolean;
}

/** The default options of `kubectl apply`. */
export const APPLY_DEFAULTS: ApplyOptions = {
  dryRun: 'none',
  fieldManager: 'kubectl-client-side-apply',
  validate: 'Strict',
  serverSide: false,
  forceConflicts: false,
};

/** The result of applying an object. */
export interface Applied {
  readonly verb: 'created' | 'configured' | 'unchanged' | 'serverside-applied';
  readonly object: KubeObject;
  /** The object as it was; undefined when it is new. */
  readonly before: KubeObject | undefined;
}

const RETRIES = 5;
const BACK_OFF_US = 1_000_000;

/**
 * Applies one object: reads it, then creates it or sends the difference. Throws a StatusError or
 * KubectlError that names the failed operation.
 * Models: kubectl pkg/cmd/apply applyOneObject, patcher.go
 */
export function* applyRequests(
  info: Info,
  o: ApplyOptions,
  warn: (message: string) => void,
): Requests<Applied> {
  const generate = info.object.metadata?.generateName;
  if (info.name === '' && generate !== undefined) {
    throw new KubectlError(`from ${generate}: cannot use generate name with apply`);
  }
  if (o.serverSide) return yield* serverSide(info, o);
  const manifest = isEdit(info) ? info.object : annotated(info.object);
  const live = yield* current(info);
  if (!live) return yield* create(info, manifest, o);
  if (!isEdit(info) && live.metadata?.annotations?.[LAST_APPLIED] === undefined)
    warn(missingAnnotation(info));
  const applied = yield* patchWithRetries(info, manifest, { live, o });
  if (applied.object.metadata?.deletionTimestamp !== undefined) {
    warn(`Detected changes to resource ${info.name} which is currently being deleted.`);
  }
  return applied;
}

function isEdit(info: Info): boolean {
  return info.doc?.text.startsWith(EDIT_HEADER) === true;
}

function missingAnnotation(i: Info): string {
  return `resource ${i.kind.resource}/${i.name} is missing the ${LAST_APPLIED} annotation which is required by kubectl apply. kubectl apply should only be used on resources created declaratively by either kubectl create --save-config or kubectl apply. The missing annotation will be patched automatically.`;
}

/** Returns the query parameters of a write. */
export function writeQuery(
  o: Pick<ApplyOptions, 'dryRun' | 'fieldManager' | 'validate'>,
): Readonly<Record<string, string>> {
  return {
    ...(o.dryRun === 'server' ? { dryRun: 'All' } : {}),
    fieldManager: o.fieldManager,
    fieldValidation: o.validate,
  };
}

function* current(info: Info): Requests<KubeObject | undefined> {
  const doing = `retrieving current configuration of:\n${infoText(info)}\nfrom server for:`;
  if (info.name === '') {
    throw withSource(doing, info.source, new KubectlError('resource name may not be empty'));
  }
  try {
    return yield* getObject(info.kind, info);
  } catch (e) {
    if (hasReason(e, 'NotFound')) return undefined;
    throw withSource(doing, info.source, e);
  }
}

/** Discovery may be that of another cluster, or of a time at which the add-on was enabled. */
function withKindHint(e: unknown, { kind }: Info): unknown {
  const hint = missingKindHint(apiVersionOf(kind), kind.kind);
  if (!hint || !(e instanceof StatusError) || !e.message.includes('could not find the requested'))
    return e;
  return new StatusError({ ...e.status, message: `${e.message}\n${hint}` });
}

function* create(info: Info, manifest: KubeObject, o: ApplyOptions): Requests<Applied> {
  const body = withoutNulls(manifest);
  if (o.dryRun === 'client') return { verb: 'created', object: body, before: undefined };
  try {
    const object = yield* createObject(info.kind, info.namespace, body, writeQuery(o));
    return { verb: 'created', object, before: undefined };
  } catch (e) {
    throw withSource('creating', info.source, withKindHint(e, info));
  }
}

/** Removes null values from maps, including maps in lists. */
function withoutNulls<T>(v: T): T {
  if (Array.isArray(v)) return v.map(withoutNulls) as T;
  if (typeof v !== 'object' || v === null) return v;
  const out: Record<string, unknown> = {};
  for (const [k, x] of Object.entries(v)) if (x !== null) out[k] = withoutNulls(x);
  return out as T;
}

interface PatchWithRetriesInput {
  readonly live: KubeObject;
  readonly o: ApplyOptions;
}

function* patchWithRetries(
  info: Info,
  manifest: KubeObject,
  { live, o }: PatchWithRetriesInput,
): Requests<Applied> {
  let before = live;
  for (let tries = 0; ; tries++) {
    const patch = patchFor(info, manifest, before);
    if (Object.keys(patch).length === 0) return { verb: 'unchanged', object: before, before };
    if (o.dryRun === 'client') return { verb: 'configured', object: before, before };
    try {
      const type = info.kind.custom ? 'merge-patch' : 'strategic-merge-patch';
      const object = yield* sendPatch(info.kind, info, { type, body: patch }, writeQuery(o));
      return { verb: 'configured', object, before };
    } catch (e) {
      if (!hasReason(e, 'Conflict') || tries === RETRIES) {
        const doing = `applying patch:\n${goJson(patch)}\nto:\n${infoText(info)}\nfor:`;
        throw withSource(doing, info.source, withSource('patching', info.source, e));
      }
    }
    if (tries > 0) yield { sleepUs: BACK_OFF_US };
    before = yield* getObject(info.kind, info);
  }
}

function patchFor(info: Info, manifest: KubeObject, live: KubeObject): Record<string, unknown> {
  type Json = Readonly<Record<string, unknown>>;
  const original = isEdit(info) ? (editable(live) as Json) : lastApplied(live);
  try {
    return threeWayPatch(original, manifest as Json, live as Json, {
      fieldOf: fieldsOfStruct(info.kind.fields),
    });
  } catch (e) {
    const texts = [original, manifest, live].map((x) => goJson(x));
    const doing = `applying patch:\n\nto:\n${infoText(info)}\nfor:`;
    const why = `creating patch with:\noriginal:\n${texts[0]!}\nmodified:\n${texts[1]!}\ncurrent:\n${texts[2]!}\nfor: ${(e as Error).message}`;
    throw withSource(
      doing,
      info.source,
      withSource('patching', info.source, new KubectlError(why)),
    );
  }
}

function* serverSide(info: Info, o: ApplyOptions): Requests<Applied> {
  const query = { ...writeQuery(o), force: String(o.forceConflicts) };
  try {
    const object = yield* sendPatch(
      info.kind,
      info,
      { type: 'apply-patch', body: info.object },
      query,
    );
    return { verb: 'serverside-applied', object, before: undefined };
  } catch (e) {
    throw hasReason(e, 'Conflict') ? new KubectlError(conflictText(e as StatusError)) : e;
  }
}

function conflictText(e: StatusError): string {
  return `${e.message}
Please review the fields above--they currently have other managers. Here
are the ways you can resolve this warning:
* If you intend to manage all of these fields, please re-run the apply
  command with the \`--force-conflicts\` flag.
* If you do not intend to manage all of the fields, please edit your
  manifest to remove references to the fields that should keep their
  current managers.
* You may co-own fields by updating your manifest to match the existing
  value; in this case, you'll become the manager if the other manager(s)
  stop managing the field (remove it from their configuration).
See https://kubernetes.io/docs/reference/using-api/server-side-apply/#conflicts`;
}

/** Formats a result line: the object (`pod/ubuntu`, `deployment.apps/web`) and the verb. */
export function resultLine(info: Info, verb: string, dryRun: ApplyOptions['dryRun']): string {
  const kind = info.kind.kind.toLowerCase();
  const named = info.kind.group === '' ? kind : `${kind}.${info.kind.group}`;
  const tail = { none: '', client: ' (dry run)', server: ' (server dry run)' }[dryRun];
  return `${named}/${info.name} ${verb}${tail}`;
}

/** Key of an object as the page names it: `Pod/default/ubuntu`, `Namespace/team`. */
export function infoKey(info: Info): string {
  const scope = info.namespace === '' ? '' : `${info.namespace}/`;
  return `${info.kind.kind}/${scope}${info.name}`;
}
