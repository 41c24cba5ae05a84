import { LAST_APPLIED } from '../../api/meta/lastApplied.ts';
import { equalJson, isMap } from '../../go/json/jsonValue.ts';
import { convertError } from '../../api/fields/convertError.ts';
import { apiVersionOf } from '../../api/Kind.ts';
import type { KubeObject } from '../../api/meta/ObjectMeta.ts';
import type { SimTime } from '../../sim/time.ts';
import type { DecodedObject } from '../body/readAs.ts';
import { readAs } from '../body/readAs.ts';
import { parseYaml } from '../body/yamlBody.ts';
import { fieldValidation } from '../options/writeOptions.ts';
import { flag, param } from '../query.ts';
import type { ApiResponse } from '../../api/Request.ts';
import type { RequestContext } from '../RequestContext.ts';
import { badRequest, failure, plainError } from '../status.ts';
import { metaOf } from '../strategy/metaOf.ts';
import type { Json } from './atom.ts';
import { rootOf } from './atom.ts';
import { checkApplied } from './check.ts';
import type { Applied, Conflict } from './fieldManager.ts';
import { applyConfig, updateOwners } from './fieldManager.ts';
import type { FieldSet } from './FieldSet.ts';
import { difference, FieldSetBuilder, has, isEmpty, pathText } from './FieldSet.ts';
import type { Managers, Owned } from './Managers.ts';
import { readManagers } from './Managers.ts';
import { managerOf, ownershipOf, withManagers, zeroObject } from './ownership.ts';
import { compare, fieldSetOf } from './walk.ts';
import type { Alternative } from '../../api/Alternative.ts';
import type { Kind } from '../../api/Kind.ts';
import { SCALE, scaleOf } from '../subresources/scale.ts';
import { ownersFromScale, ownersInScale } from './scaleOwners.ts';

const BEFORE = 'before-first-apply';
const NO_CUSTOM_SCALE =
  'to proper version: request to convert CR to an invalid group/version: autoscaling/v1';
const UNOWNED_CUSTOM_SCALE = `failed to create manager for existing fields: failed to convert live object (/; autoscaling/v1, Kind=Scale) ${NO_CUSTOM_SCALE}`;
const NOT_YAML = 'error decoding YAML: error converting YAML to JSON';

/** Models: managedfields internal printManager */
function shown(o: Owned): string {
  const name = JSON.stringify(o.name);
  const sub = o.subresource === '' ? '' : ` with subresource ${JSON.stringify(o.subresource)}`;
  return o.operation === 'Update' ? `${name}${sub} using ${o.apiVersion}` : `${name}${sub}`;
}

/** Upstream sorts managers by their JSON, in which a subresource comes before none. */
function sortKey({ name, operation, apiVersion, subresource }: Owned): string {
  return JSON.stringify([name, operation, apiVersion, subresource || '~']);
}

/** Models: managedfields internal NewConflictError */
function conflictError(given: readonly Conflict[]): ApiResponse {
  const conflicts = given.toSorted((x, y) => (sortKey(x.owner) < sortKey(y.owner) ? -1 : 1));
  const causes = conflicts.map((c) => ({
    reason: 'FieldManagerConflict',
    message: `conflict with ${shown(c.owner)}`,
    field: pathText(c.path),
  }));
  const [first] = causes;
  if (causes.length === 1) {
    const message = `Apply failed with 1 conflict: ${first!.message}: ${first!.field}`;
    return failure(409, 'Conflict', message, { causes });
  }
  const lines: string[] = [];
  let last = '';
  for (const c of causes) {
    const title = c.message.replace('conflict with', 'conflicts with');
    if (title !== last) lines.push(`${title}:`);
    last = title;
    lines.push(`- ${c.field}`);
  }
  const message = `Apply failed with ${causes.length} conflicts: ${lines.join('\n')}`;
  return failure(409, 'Conflict', message, { causes });
}

interface Config {
  readonly data: Json;
  readonly duplicates: readonly string[];
}

/** Returns a field of the body, or '' when it is not a string. */
function textIn(data: unknown, field: string): string {
  const v = isMap(data) ? data[field] : undefined;
  return typeof v === 'string' ? v : '';
}

/** Parses the body as a configuration of the kind. */
function readConfig(c: RequestContext): Config | ApiResponse {
  let data: unknown = c.request.body;
  let duplicates: readonly string[] = [];
  if (typeof data === 'string') {
    const read = parseYaml(data);
    if (read.error !== undefined) return badRequest(`${NOT_YAML}: ${read.error}`);
    data = read.value;
    ({ duplicates } = read);
  }
  const [apiVersion, kind] = [textIn(data, 'apiVersion'), textIn(data, 'kind')];
  if (apiVersion !== apiVersionOf(c.kind) || kind !== c.kind.kind) {
    const slash = apiVersion.indexOf('/');
    const group = apiVersion.slice(0, Math.max(slash, 0));
    return badRequest(`invalid object type: ${group}/${apiVersion.slice(slash + 1)}, Kind=${kind}`);
  }
  const meta = (data as { metadata?: Json }).metadata;
  if (isMap(meta) && meta['managedFields'] !== undefined && meta['managedFields'] !== null) {
    return badRequest('metadata.managedFields must be nil');
  }
  const mistake = checkApplied(rootOf(c.kind.fields), data);
  if (mistake === undefined) return { data: data as Json, duplicates };
  return plainError(`failed to create typed patch object (${described(data)}): ${mistake}`);
}

/** Returns the type of a configuration as Go prints it: `apps/v1, Kind=Deployment`. */
function typeIn(data: unknown): string {
  const apiVersion = textIn(data, 'apiVersion');
  return `${apiVersion.includes('/') ? '' : '/'}${apiVersion}, Kind=${textIn(data, 'kind')}`;
}

/** Models: managedfields internal objectGVKNN */
function described(data: unknown): string {
  const meta = (data as { metadata?: Json }).metadata;
  return `${textIn(meta, 'namespace')}/${textIn(meta, 'name')}; ${typeIn(data)}`;
}

/** Returns the fields that kubectl's client-side apply set and that are unchanged since. */
function lastApplied(c: RequestContext, live: KubeObject): FieldSet | undefined {
  const text = metaOf(live).annotations?.[LAST_APPLIED];
  if (!text) return undefined;
  const read = parseYaml(text).value;
  if (!isMap(read) || read['apiVersion'] !== apiVersionOf(c.kind)) return undefined;
  const root = rootOf(c.kind.fields);
  if (checkApplied(root, read) !== undefined) return undefined;
  const d = compare(root, read, live);
  const set = fieldSetOf(root, read);
  return difference(difference(difference(set, d.modified), d.added), d.removed);
}

/**
 * Drops conflicts with fields that kubectl's client-side apply wrote.
 * Models: lastAppliedManager
 */
function upgraded(
  c: RequestContext,
  live: KubeObject,
  conflicts: readonly Conflict[],
): readonly Conflict[] {
  if (param(c.request, 'fieldManager') !== 'kubectl') return conflicts;
  const allowed = lastApplied(c, live);
  if (!allowed) return conflicts;
  const b = new FieldSetBuilder();
  for (const f of conflicts) b.insert(f.path);
  const left = difference(b, allowed);
  return isEmpty(left) ? [] : conflicts.filter((f) => !has(allowed, f.path));
}

/** Returns the live object's managers. Before the first apply, all its fields get an owner. */
function ownersBefore(c: RequestContext, live: KubeObject, now: SimTime): Managers {
  const managers = readManagers(metaOf(live).managedFields) ?? new Map<string, Owned>();
  if (managers.size > 0) return managers;
  const by = { ...managerOf(c, 'Update'), name: BEFORE };
  return updateOwners(zeroObject(c.kind), live, { managers, by }, ownershipOf(c, now));
}

/**
 * Server-side apply: merges the configuration into the live object, or creates the object.
 * Models: apiserver pkg/endpoints/handlers/patch.go applyPatcher, managedfields FieldManager.Apply
 */
export function applyRequest(
  c: RequestContext,
  live: KubeObject | undefined,
  now: SimTime,
): DecodedObject | ApiResponse {
  const { alternative } = c.info;
  if (live && c.info.subresource === 'scale') return applyToScale(c, live, now);
  if (!alternative) return applyAs(c, live, now);
  const asked = { ...c, kind: inVersion(c.kind, alternative) };
  const applied = applyAs(asked, live && alternative.fromStored(live), now);
  return 'code' in applied ? applied : { ...applied, object: alternative.toStored(applied.object) };
}

/** Returns the applied Scale, with the managers that the scaled object gets. */
function applyToScale(
  c: RequestContext,
  live: KubeObject,
  now: SimTime,
): DecodedObject | ApiResponse {
  const { custom, ...plain } = c.kind;
  const managers = readManagers(metaOf(live).managedFields) ?? new Map<string, Owned>();
  const owners = ownersInScale(c.kind, managers);
  const scale = withManagers(scaleOf(live, c.kind), owners);
  const asScale = { ...c, kind: { ...plain, ...SCALE } };
  const applied = applyAs(asScale, scale, now);
  const isMalformed = 'code' in applied && applied.code === 400;
  // Upstream fails to give the Scale of a custom resource its first owner.
  if (custom && owners.size === 0 && !isMalformed) return plainError(UNOWNED_CUSTOM_SCALE);
  if ('code' in applied) return applied;
  // It also fails to convert such a Scale once the apply has changed it.
  if (
    custom &&
    !equalJson(withManagers(applied.object, owners), readAs(asScale.kind, scale).value)
  ) {
    const { data } = readConfig(asScale) as Config;
    return plainError(`failed to convert new object (${described(data)}) ${NO_CUSTOM_SCALE}`);
  }
  const after = readManagers(metaOf(applied.object).managedFields)!;
  const object = withManagers(applied.object, ownersFromScale(c.kind, managers, after));
  return { ...applied, object };
}

/** Returns the kind with the fields of a served version that is not the stored one. */
function inVersion(kind: Kind, { group, version, fields, custom }: Alternative): Kind {
  return { ...kind, group, version, fields, ...(custom ? { custom } : {}) };
}

function applyAs(
  c: RequestContext,
  live: KubeObject | undefined,
  now: SimTime,
): DecodedObject | ApiResponse {
  const config = readConfig(c);
  if ('code' in config) return config;
  const base = live ?? zeroObject(c.kind);
  const { managedFields: _, ...metadata } = metaOf(base);
  const bare = { ...base, metadata };
  const managers = live ? ownersBefore(c, live, now) : new Map<string, Owned>();
  const run = (force: boolean): Applied => {
    const by = managerOf(c, 'Apply');
    return applyConfig(bare, config.data, { managers, by, force }, ownershipOf(c, now));
  };
  let result = run(flag(c.request, 'force') === true);
  if ('conflicts' in result) {
    const left = upgraded(c, base, result.conflicts);
    if (left.length > 0) return conflictError(left);
    result = run(true);
    if ('conflicts' in result) return conflictError(result.conflicts);
  }
  const strict = config.duplicates.map((d) => d);
  const level = fieldValidation(c.request);
  if (level === 'Strict' && strict.length > 0) {
    return badRequest(`error strict decoding YAML: ${strict.join(', ')}`);
  }
  // Only an apply keeps a custom resource's nulls, which validation then refuses.
  const { value, error } =
    c.kind.custom?.decode(result.object, true) ?? readAs(c.kind, result.object);
  if (error !== undefined) {
    const type = typeIn(config.data);
    const why = convertError(c.kind.fields, result.object) ?? error;
    const text = `failed to convert new object (${described(config.data)}) to proper version`;
    return plainError(`${text}: unable to convert unstructured object to ${type}: ${why}`);
  }
  const object = withManagers(value as KubeObject, result.managers);
  return { object, warnings: level === 'Warn' ? strict : [] };
}
