import { dirName } from '../../../engine/shell/paths.ts';
import { shellWord } from '../../../engine/shell/text/quoting.ts';
import type { LinkStep } from '../../base/link/address.ts';
import type { EditorFile } from '../../base/stores/editorStore.ts';
import { isManifest } from '../../../clients/kubectl/manifest/isManifest.ts';
import { isEnvFile } from './privateFiles.ts';

/** Returns the step of a written link that carries a file: it applies a manifest, and writes any other file. */
export function fileStep(file: Pick<EditorFile, 'name' | 'text'>): LinkStep {
  const { name, text } = file;
  if (isManifest(file) && !isEnvFile(name)) return { name: 'apply', value: text };
  const folder = name.includes('/') ? `mkdir -p -- ${shellWord(dirName(name))}; ` : '';
  const lines = text
    .replaceAll('\\', '\\\\')
    .replaceAll('\r', '\\r')
    .replaceAll('\n', '\\n')
    .replaceAll('\t', '\\t');
  return { name: 'do', value: `${folder}printf %b ${shellWord(lines)} > ${shellWord(name)}` };
}
