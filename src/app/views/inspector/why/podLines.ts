import { templatePath } from '../../../../engine/api/helpers/podTemplate.ts';
import { fieldPlace } from '../../../../clients/kubectl/apply/fieldPlace.ts';
import { fieldPathSteps } from '../../../../protocol/fieldPathSteps.ts';
import { parseKey } from '../../../../protocol/keys.ts';
import type { EditorFile } from '../../../base/stores/editorStore.ts';
import { describes, namespaceFor } from '../../../panels/editor/change/findObject.ts';

/** Returns the line of each field of a workload's Pods; none if the file lacks that workload. */
export function podLines(
  file: EditorFile,
  workload: string,
  fields: readonly string[],
): readonly number[] {
  const template = templatePath(parseKey(workload).kind);
  if (!template || !describes(file, workload)) return [];
  const namespace = namespaceFor(file.text, workload);
  return fields.map(
    (field) =>
      fieldPlace(file.text, workload, [...template, ...fieldPathSteps(field)], namespace)!.line,
  );
}
