import { writtenObjects } from '../../../../kubectl/apply/fieldPlace.ts';
import { parseKey } from '../../../../protocol/keys.ts';
import type { EditorFile } from '../../../base/stores/editorStore.ts';
import { freeName, isExample, setFiles, useEditor } from '../../../base/stores/editorStore.ts';
import { subjectOf } from '../apply/subjectOf.ts';

/** A name with other characters could be a path, or would need quotes in the terminal. */
const PLAIN_NAME = /^[a-z\d][a-z\d.-]{0,62}$/;

/**
 * Names an example's file after the manifest that a paste has put in its place. Another example
 * that has this name gives way, unless it was edited or applied.
 */
export function namePasted(example: EditorFile, pasted: string): void {
  const { files, verdicts } = useEditor.getState();
  const file = files.find(({ id }) => id === example.id);
  const bare = (text: string): string => text.replace(/\s+/g, '');
  if (!file || bare(file.text) !== bare(pasted)) return;
  const { name } = parseKey(subjectOf([...writtenObjects(file.text, 'default').keys()]));
  const wanted = `${name}.yaml`;
  if (!PLAIN_NAME.test(name) || wanted === file.name) return;
  const staying = files.filter(
    (other) => other.name !== wanted || !isExample(other) || verdicts[other.id],
  );
  const renamed = { ...file, name: freeName(staying, wanted) };
  setFiles(staying.map((other) => (other === file ? renamed : other)));
}
