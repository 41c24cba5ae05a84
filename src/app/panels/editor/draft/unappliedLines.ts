import type { KubeObject } from '../../../../engine/api/meta/ObjectMeta.ts';
import { equalJson } from '../../../../engine/go/json/jsonValue.ts';
import { clusterEdits } from '../../../../clients/kubectl/apply/clusterEdits.ts';
import { editsBetween, valueAt } from '../../../../clients/kubectl/apply/editManifest.ts';
import { fieldPlace } from '../../../../clients/kubectl/apply/fieldPlace.ts';
import { asApplied, readableLastApplied } from '../../../../engine/kubectl/apply/lastApplied.ts';
import type { FieldPath } from '../../../../protocol/problems.ts';
import type { LineRange } from '../text/unapplied.ts';
import type { FileDocument, FileObject } from './fileDocuments.ts';
import type { StoredByKey } from './storedNow.ts';

/** Returns the fields that have been edited since an object's last Apply. Of a longer list, only the new items count. */
function editedFields({ info }: FileObject, stored: KubeObject): readonly FieldPath[] {
  if (!info) return [];
  const applied = readableLastApplied(stored);
  if (!('kind' in applied)) return clusterEdits(info, stored).map(({ path }) => path);
  return editsBetween(applied, asApplied(info.object), []).flatMap(({ path }) => {
    const [was, now] = [applied, info.object].map((one) => valueAt(one, path));
    if (!Array.isArray(was) || !Array.isArray(now) || now.length < was.length) return [path];
    return now.flatMap((item, i) =>
      was.some((old) => equalJson(old, item)) ? [] : [[...path, i]],
    );
  });
}

/** Returns whether a document has anything that the cluster has not been given. */
export function isUnapplied({ objects, brokenAt }: FileDocument, stored: StoredByKey): boolean {
  const differs = (object: FileObject): boolean =>
    !stored[object.key] || editedFields(object, stored[object.key]!).length > 0;
  return brokenAt > 0 || objects.some(differs);
}

/** Returns those lines. A removed field counts as the line of its parent. */
export function unappliedLines(
  { objects, brokenAt, startLine, endLine, text }: FileDocument,
  stored: StoredByKey,
): readonly LineRange[] {
  if (objects.every(({ key }) => !stored[key])) return [[startLine, endLine]];
  if (brokenAt > 0) return [[brokenAt, brokenAt]];
  return objects.flatMap((object) => {
    const { key, info } = object;
    const fields = stored[key] ? editedFields(object, stored[key]) : [[]];
    return fields.flatMap((path): LineRange[] => {
      const place = fieldPlace(text, key, path, info?.namespace);
      const above = startLine - 1;
      return place
        ? [[above + place.line, above + (place.exact ? place.endLine : place.line)]]
        : [];
    });
  });
}
