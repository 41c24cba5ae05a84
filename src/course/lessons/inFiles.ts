import { isMap } from 'yaml';
import { decode } from '../../engine/api/fields/decode.ts';
import type { KubeObject } from '../../engine/api/meta/ObjectMeta.ts';
import { infoKey } from '../../engine/kubectl/apply/applyRequests.ts';
import { clusterEdits } from '../../clients/kubectl/apply/clusterEdits.ts';
import { isReadInDirectory } from '../../engine/kubectl/manifest/isReadInDirectory.ts';
import type { Info } from '../../engine/kubectl/manifest/readObjects.ts';
import { manifestObjects } from '../../clients/kubectl/manifest/manifestObjects.ts';
import type { SendOrder } from '../../protocol/orders.ts';
import type { ShellFiles } from '../../clients/terminal/HomeFiles.ts';
import type { Finding } from './findings.ts';

/** Returns whether `kubectl apply -f FOLDER/` reads a file. */
const isApplied = (name: string): boolean =>
  /^[a-z0-9-]+\/[^/]+$/.test(name) && isReadInDirectory(name);

/** Returns the fields of a `managedFields` entry as `clusterEdits` takes them. */
function ownedFields(owned: object, path: string): readonly string[] {
  return Object.entries(owned).flatMap(([step, inner]: [string, object]) => {
    const name = step.slice(2);
    if (step.startsWith('f:')) return [`${path}/${name}`, ...ownedFields(inner, `${path}/${name}`)];
    if (!step.startsWith('k:')) return [];
    const keys = Object.entries(JSON.parse(name) as Record<string, string | number>);
    return [...keys.map(([key, value]) => `${path}/${key}=${value}`), ...ownedFields(inner, path)];
  });
}

/** Returns what commands such as `kubectl set` have added. Apply leaves it alone, so `kubectl diff` misses it. */
function commandEdits(info: Info, stored: KubeObject) {
  const fields = (stored.metadata?.managedFields ?? [])
    .filter(({ manager = '' }) => /^kubectl(?!-client-side-apply)/.test(manager))
    .flatMap(({ fieldsV1 }) => ownedFields(fieldsV1 ?? {}, ''))
    // `kubectl create` labels an object without being asked.
    .filter((field) => !field.startsWith('/metadata'));
  const before = info.kind.defaults(decode(info.kind.fields, info.object).value as KubeObject);
  return clusterEdits(info, stored, { before, fields: new Set(fields) });
}

/** Returns whether an object has a field that the API server cannot decode, or overwrites another for lack of `---`. */
function hasMistake({ kind, object, doc }: Info): boolean {
  const { unknown, error } = decode(kind.fields, object);
  const root = doc?.tree?.contents;
  const kinds = isMap(root) ? root.items.filter(({ key }) => String(key) === 'kind') : [];
  return error !== undefined || unknown.length > 0 || kinds.length > 1;
}

function difference(info: Info, stored: KubeObject | undefined): Finding | undefined {
  const values = { kind: info.kind.kind, name: info.name, file: info.source };
  if (!stored || stored.metadata?.deletionTimestamp) return { code: 'onlyInFile', values };
  if (clusterEdits(info, stored).length > 0) return { code: 'unapplied', values };
  const field = commandEdits(info, stored)[0]?.path.findLast((step) => typeof step === 'string');
  return field === undefined ? undefined : { code: 'byCommand', values: { ...values, field } };
}

/** Returns why a lesson's folder would not rebuild its own objects and the `needed` ones as they are now. */
export async function filesFinding(
  needed: readonly KubeObject[],
  files: ShellFiles | undefined,
  order: SendOrder,
): Promise<Finding | undefined> {
  const written: Info[] = [];
  for (const file of files?.names().filter(isApplied) ?? []) {
    const text = files!.read(file);
    if (typeof text !== 'string') continue;
    const read = manifestObjects(text, file, { namespace: 'default', enforce: false });
    if (read.unusable.length > 0 || read.infos.some(({ name }) => name === ''))
      return { code: 'brokenFile', values: { file } };
    written.push(...read.infos);
  }
  const mistaken = written.find(hasMistake);
  // Advice to apply or delete would not help while a file has an error.
  const broken: Finding | undefined = mistaken && {
    code: 'brokenFile',
    values: { file: mistaken.source },
  };
  const keys = written.map(infoKey);
  const stored = await order({ ask: 'currentObjects', keys });
  for (const [index, info] of written.entries()) {
    const key = keys[index]!;
    const finding = difference(info, stored[key]);
    if (!finding) continue;
    if (broken) return broken;
    // No Apply can satisfy two different manifests of one object.
    return keys.indexOf(key) === keys.lastIndexOf(key) ? finding : { ...finding, code: 'twice' };
  }
  const uids = new Set(Object.values(stored).map((object) => object?.metadata?.uid));
  // The objects that the cluster makes for itself have an owner, or no manager.
  const stray = needed.find(
    ({ metadata: m }) =>
      m?.managedFields && !m.ownerReferences && !m.deletionTimestamp && !uids.has(m.uid),
  );
  if (stray)
    return (
      broken ?? { code: 'inNoFile', values: { kind: stray.kind!, name: stray.metadata!.name! } }
    );
  return written.length === 0 ? { code: 'blankFiles' } : undefined;
}
