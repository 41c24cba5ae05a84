import { writtenObjects } from '../../../../clients/kubectl/apply/fieldPlace.ts';
import { isKustomization } from '../../../../clients/kubectl/manifest/isManifest.ts';
import { parseKey } from '../../../../protocol/keys.ts';
import type { EditorFile } from '../../../base/stores/editorStore.ts';
import {
  autoNamed,
  discardFile,
  freeName,
  isExample,
  setFiles,
  useEditor,
} from '../../../base/stores/editorStore.ts';
import { subjectOf } from '../apply/subjectOf.ts';
import { renamePath } from '../files/nameFiles.ts';

/** A name with other characters could be a path, or would need quotes in the terminal. */
const PLAIN_NAME = /^[a-z\d][a-z\d.-]{0,62}$/;

/**
 * Names a file after the manifest that a paste has put in place of its text. An example that has
 * this name gives way, unless it was edited or applied.
 */
export function namePasted(before: EditorFile, pasted: string): void {
  const { files, verdicts } = useEditor.getState();
  const file = files.find(({ id }) => id === before.id);
  // The user may have renamed it since the paste.
  if (!file || (file.name !== before.name && file.name !== file.autoName)) return;
  const { name } = parseKey(subjectOf([...writtenObjects(pasted, 'default').keys()]));
  const others = files.filter((other) => other !== file);
  const isListed = others.some((one) => isKustomization(one.name) && one.text.includes(file.name));
  if (!PLAIN_NAME.test(name) || isListed) return;
  const wanted = `${name}.yaml`;
  const unused = others.find((one) => one.name === wanted && isExample(one) && !verdicts[one.id]);
  if (unused) discardFile(unused.id);
  const taken = others.filter((other) => other !== unused);
  const named = renamePath(file.name, freeName(taken, wanted));
  if ('problem' in named) return;
  const renamed = useEditor.getState().files;
  setFiles(renamed.map((one) => (one.id === file.id ? { ...one, ...autoNamed(named.path) } : one)));
}
