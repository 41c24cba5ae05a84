import { parseKey } from '../../../../protocol/keys.ts';
import { namespaceOf, useContextOf } from '../../../base/stores/contextStore.ts';
import {
  activeFile,
  type EditorFile,
  lightLines,
  useEditor,
} from '../../../base/stores/editorStore.ts';
import { can } from '../../../base/stores/permissions.ts';
import type { ObjectPart } from '../../../base/stores/matchStore.ts';
import { entriesBelow, entryAt, type YamlEntry } from '../writing/scanYaml.ts';
import { partsOf } from './partsOf.ts';
import { scanObjects } from './scanObjects.ts';

/** The value may have been edited since its Apply, and a port that no line declares comes from the image. */
function entryOfPart(root: YamlEntry, { is, text }: ObjectPart): YamlEntry {
  const entries = entriesBelow(root);
  const alike = entries.filter((entry) => partsOf(entry).some((part) => part.is === is));
  const same = alike.filter((entry) => partsOf(entry).some((part) => part.text === text));
  return (
    same.find(({ key }) => key === is) ??
    same[0] ??
    alike[0] ??
    entries.find(({ key }) => is === 'containerPort' && key === 'image') ??
    entryAt(root, 'metadata', 'name') ??
    entries[0]!
  );
}

/** Puts the file with an object in front and lights the line of its part. The focus stays where it is. */
export function revealPart(part: ObjectPart): void {
  if (!can('seeCauses')) return;
  const state = useEditor.getState();
  const { files, verdicts } = state;
  const { kind, name, namespace } = parseKey(part.key);
  const hasApplied = ({ id }: EditorFile) =>
    verdicts[id]?.some(({ object }) => object === part.key);
  const open = files.filter(({ isClosed }) => !isClosed);
  for (const file of new Set([activeFile(state), ...files.filter(hasApplied), ...open, ...files])) {
    if (!file.text.includes(kind) || !file.text.includes(name)) continue;
    const objects = scanObjects(
      file,
      hasApplied(file) ? namespace : namespaceOf(useContextOf.getState()),
    );
    const object = objects.findLast(({ key }) => key === part.key);
    if (object) return lightLines(file, [entryOfPart(object.root, part).line + 1], false);
  }
}
