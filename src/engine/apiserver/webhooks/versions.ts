import type { Alternative } from '../../api/Alternative.ts';
import { apiVersionOf } from '../../api/Kind.ts';
import { ALTERNATIVES } from '../../api/kinds.ts';
import type { KubeObject } from '../../api/meta/ObjectMeta.ts';
import type { ApiResponse } from '../../api/Request.ts';
import type { Attributes } from '../admission/Attributes.ts';
import { patchObject } from '../admission/mutation.ts';
import { requestInfo } from '../requestInfo.ts';
import { isResponse } from '../status.ts';
import { SCALE, scaled, scaleOf } from '../subresources/scale.ts';

/** A version of a request's resource. */
type Version = Pick<Alternative, 'group' | 'version' | 'fields' | 'toStored' | 'fromStored'>;

const same = (o: KubeObject): KubeObject => o;

/** Returns the versions of a request's resource, the requested one first. */
function versionsOf({ kind, call }: Attributes): readonly Version[] {
  const { group, version, fields } = kind;
  const custom = call!.definition?.spec?.versions?.map(({ name = '' }) => ({
    group,
    version: name,
    fields,
    fromStored: (o: KubeObject) => ({ ...o, apiVersion: `${group}/${name}` }),
    toStored: (o: KubeObject) => ({ ...o, apiVersion: apiVersionOf(kind) }),
  }));
  const all = custom ?? [
    { group, version, fields, fromStored: same, toStored: same },
    ...ALTERNATIVES.filter(({ stored }) => stored === kind),
  ];
  const { apiVersion } = requestInfo(call!.request.path);
  const isRequested = (v: Version): number => Number(apiVersionOf(v) === apiVersion);
  return all.sort((x, y) => isRequested(y) - isRequested(x));
}

function shownIn({ group, version, fields, fromStored }: Version, a: Attributes): Attributes {
  const kind = { ...a.kind, group, version, fields };
  const isScale = a.subresource === 'scale';
  const show = (o: KubeObject | undefined) => o && (isScale ? scaleOf(o, a.kind) : fromStored(o));
  return {
    ...a,
    kind,
    object: show(a.object),
    old: show(a.old),
    ...(isScale && { objectType: SCALE }),
  };
}

/**
 * Returns a request in each version in which a webhook may get it, the requested one first. The
 * rest of admission works on the stored version. Models: runtime.EquivalentResourceMapper
 */
export function inEachVersion(a: Attributes): readonly Attributes[] {
  const [requested, ...others] = versionsOf(a).map((version) => shownIn(version, a));
  return [requested!, ...others.map((other) => ({ ...other, requested: requested! }))];
}

/** Applies a patch that was made for `shown` to the stored version. Returns the error as text or as a Status. */
export function patchShown(
  a: Attributes,
  shown: Attributes,
  patch: unknown,
): KubeObject | ApiResponse | string {
  // Only its name tells a custom resource's versions apart, and the requested schema prunes it.
  const { kind, object, objectType } = (a.kind.custom && shown.requested) || shown;
  const patched = patchObject({ ...(objectType ?? kind), defaults: same }, object!, patch);
  if (typeof patched === 'string' || a.objectType) return patched;
  const version = versionsOf(a).find((v) => apiVersionOf(v) === apiVersionOf(kind))!;
  const stored = objectType ? scaled(patched, a.object!, a.kind) : version.toStored(patched);
  return isResponse(stored) ? stored : a.kind.defaults(stored);
}
