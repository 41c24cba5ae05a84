import { shellWord } from '../../../../engine/shell/text/quoting.ts';
import {
  isKustomization,
  kustomizeArgument,
} from '../../../../clients/kubectl/manifest/isManifest.ts';

/** Returns `-f` for a file. kubectl reads its value as a list with commas, and `-` as its standard input. */
export function fileFlag(name: string): string {
  const path = name.startsWith('-') ? `./${name}` : name;
  return `-f ${shellWord(path.includes(',') ? `"${path}"` : path)}`;
}

/** Returns the command that applies a file, quoted for a shell. */
export function applyCommand(name: string, isBuilt = isKustomization(name)): string {
  return `kubectl apply ${isBuilt ? `-k ${shellWord(kustomizeArgument(name))}` : fileFlag(name)}`;
}
