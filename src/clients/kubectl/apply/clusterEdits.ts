import type { Field } from '../../../engine/api/fields/Field.ts';
import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import { canonicalQuantity, milliValue } from '../../../engine/api/quantity.ts';
import { base64Text } from '../../../engine/go/base64.ts';
import type { Json } from '../../../engine/go/json/jsonValue.ts';
import { equalJson, isMap } from '../../../engine/go/json/jsonValue.ts';
import type { FieldEdit } from '../../../protocol/problems.ts';
import type { Info } from '../../../engine/kubectl/manifest/readObjects.ts';
import { editsBetween } from './editManifest.ts';
import { readableLastApplied } from '../../../engine/kubectl/apply/lastApplied.ts';
import { fieldsIn } from '../../../engine/kubectl/apply/threeWayPatch.ts';

/** What commands have done to an object. It tells the fields that they added from defaults. */
export interface Commanded {
  readonly before: KubeObject | undefined;
  /** The fields in their requests, without list indexes: `/spec/ports/port`, and also `/spec/ports/port=80`. */
  readonly fields: ReadonlySet<string>;
}

/** One field in the file, in the cluster, in the manifest that was applied last, and before the commands. */
interface Versions {
  readonly written: unknown;
  readonly live: unknown;
  readonly applied: unknown;
  readonly before: unknown;
  readonly field: Field | undefined;
  readonly path: string;
  readonly commanded: ReadonlySet<string> | undefined;
}

/** Fields that identify an object, or that the cluster writes whatever a manifest says. */
const IGNORED =
  /^\/(?:apiVersion|status|spec\/volumeClaimTemplates\/(?:apiVersion|kind|status)|metadata\/(?:namespace|uid|generation|resourceVersion|selfLink|managedFields|annotations\/(?:kubectl|deployment)\.kubernetes\.io\/.*))$|\/(?:creationTimestamp|restartedAt)$/;

/** Admission appends to a Pod's tolerations, although patches replace that list. */
const EXTENDED_LIST = '/spec/tolerations';

const asMap = (value: unknown): Json => (isMap(value) ? value : {});
const asList = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);

/** Returns whether the API server may store a value as an absent field. */
function isEmpty(value: unknown): boolean {
  if (Array.isArray(value)) return value.length === 0;
  return isMap(value) ? Object.values(value).every(isEmpty) : !value;
}

function isCommanded({ commanded, path, live, before }: Versions): boolean {
  return commanded?.has(path) === true && !equalJson(live, before);
}

function isSameScalar({ written, live, field }: Versions): boolean {
  const [own, stored] = [String(written), String(live)];
  if (field?.type === 'quantity')
    return canonicalQuantity(own) !== undefined && milliValue(own) === milliValue(stored);
  return field?.type === 'bytes' ? own.replace(/\s/g, '') === stored : written === live;
}

function alignedMap(versions: Versions): Json | undefined {
  const { written, live, applied, before, field, path } = versions;
  // The API server copies `serviceAccountName` over the deprecated field.
  const isOverwritten = (name: string): boolean =>
    name === 'serviceAccount' &&
    field?.struct?.().go === 'v1.PodSpec' &&
    Boolean(asMap(written)['serviceAccountName']);
  const entries = Object.keys({ ...asMap(written), ...asMap(live) }).flatMap((name) => {
    const inside = (map: unknown): unknown =>
      Object.hasOwn(asMap(map), name) ? asMap(map)[name] : undefined;
    const value = aligned({
      ...versions,
      written: inside(written),
      live: inside(isOverwritten(name) ? written : live),
      applied: inside(applied),
      before: inside(before),
      field: fieldsIn(field)(name),
      path: `${path}/${name}`,
    });
    return value === undefined ? [] : [[name, value] as const];
  });
  // An empty selector has a meaning, but a map that holds only defaults has none.
  const isMeant =
    isMap(written) || (equalJson(live, {}) && !field?.always && field?.type !== 'map');
  return entries.length > 0 || isMeant ? Object.fromEntries(entries) : undefined;
}

/** Returns a list's items by their merge key, or by position. Repeated keys are numbered. */
function itemsOf(list: unknown, mergeKey: string | undefined): ReadonlyMap<string, unknown> {
  const counts = new Map<string, number>();
  return new Map(
    asList(list).map((item) => {
      const name = mergeKey === undefined ? '' : String(mergeKey ? asMap(item)[mergeKey] : item);
      counts.set(name, (counts.get(name) ?? 0) + 1);
      return [`${name} ${counts.get(name)}`, item];
    }),
  );
}

/** Returns whether a command has named a list item. Admission adds others, such as a token's volume. */
function isNamed({ commanded, field, path }: Versions, item: unknown): boolean {
  const key = path === EXTENDED_LIST ? 'key' : field?.mergeKey;
  if (key === undefined) return true;
  const name = key ? `/${key}=${String(asMap(item)[key])}` : `=${String(item)}`;
  return commanded?.has(path + name) === true;
}

function alignedList(versions: Versions): readonly unknown[] {
  const { field, path } = versions;
  const written = itemsOf(versions.written, field?.mergeKey);
  const live = itemsOf(versions.live, field?.mergeKey);
  const applied = itemsOf(versions.applied, field?.mergeKey);
  const before = itemsOf(versions.before, field?.mergeKey);
  const isReplaced = field?.mergeKey === undefined && path !== EXTENDED_LIST;
  return [...new Set([...written.keys(), ...live.keys()])]
    .filter((id) => live.has(id))
    .map((id) => {
      const item = aligned({
        ...versions,
        written: written.get(id),
        live: live.get(id),
        applied: applied.get(id),
        // An item that the file lacks needs all its fields, also those that have not changed.
        before:
          written.has(id) || equalJson(before.get(id), live.get(id)) ? before.get(id) : undefined,
        field: field?.of,
        commanded:
          written.has(id) || isNamed(versions, live.get(id)) ? versions.commanded : undefined,
      });
      return item === undefined && isReplaced ? live.get(id) : item;
    })
    .filter((item) => item !== undefined);
}

/** Returns the value that a file needs in order to describe the cluster; its own if it does. */
function aligned(versions: Versions): unknown {
  const { written, live, applied, field, path } = versions;
  if (IGNORED.test(path)) return written;
  if (live === undefined || live === null) {
    const isOmitted = !field?.pointer || written === null || equalJson(written, applied);
    return isEmpty(written) && isOmitted ? written : undefined;
  }
  const isAbsent = written === undefined || written === null;
  if (!isCommanded(versions)) {
    if (isAbsent && (applied === undefined || applied === null)) return written;
    // The API server fills in `clusterIP: ""` as if it were absent.
    const isBlank = isEmpty(written) && !isMap(written) && !field?.pointer;
    if (isBlank && equalJson(written, applied)) return written;
  }
  if (isMap(live)) return alignedMap(versions) ?? (isAbsent ? written : live);
  if (Array.isArray(live)) return alignedList(versions);
  return isSameScalar(versions) ? written : live;
}

/** Returns a Secret with those values as `stringData` that a manifest has in this form. */
function withStringData(live: Json, written: Json): Json {
  const data = { ...asMap(live['data']) };
  const stringData: Record<string, string> = {};
  for (const name of Object.keys(asMap(written['stringData']))) {
    const encoded = data[name];
    if (typeof encoded === 'string') stringData[name] = base64Text(encoded);
    data[name] = asMap(written['data'])[name];
  }
  return { ...live, data, stringData };
}

/**
 * Returns the edits after which a manifest describes the cluster's object, and none if it already
 * does. Defaults, and fields that Apply would leave alone, are no difference unless `commanded` set them.
 */
export function clusterEdits(
  { kind, object }: Pick<Info, 'kind' | 'object'>,
  stored: KubeObject,
  commanded?: Commanded,
): readonly FieldEdit[] {
  const applied = readableLastApplied(stored);
  // Another version of the API has other fields, so only the applied manifest can be compared.
  const live = [stored as Json, applied].find((one) => one['apiVersion'] === object.apiVersion);
  if (!live) return [];
  const wanted = aligned({
    written: object,
    live: object.kind === 'Secret' ? withStringData(live, object as Json) : live,
    applied,
    before: commanded?.before,
    field: { type: 'struct', struct: () => kind.fields },
    path: '',
    commanded: commanded?.fields,
  });
  return editsBetween(object, wanted, []);
}
