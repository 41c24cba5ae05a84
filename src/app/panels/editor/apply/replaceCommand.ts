import { parseKey } from '../../../../protocol/keys.ts';
import { applyCommand, fileFlag } from './applyCommand.ts';

/** Returns the command that deletes the objects with these keys and creates them again from a file that has the objects `all`. */
export function replaceCommand(
  file: string,
  keys: readonly string[],
  all: readonly string[],
): string {
  if (all.every((key) => keys.includes(key)))
    return `kubectl replace --force --grace-period=0 ${fileFlag(file)}`;
  const deletions = keys.map((key) => {
    const { kind, namespace, name } = parseKey(key);
    // Only a Pod has a grace period to skip.
    const force = kind === 'Pod' ? ' --force' : '';
    return `kubectl delete ${kind.toLowerCase()}/${name}${namespace && ` -n ${namespace}`}${force}`;
  });
  return [...deletions, applyCommand(file)].join(' && ');
}
