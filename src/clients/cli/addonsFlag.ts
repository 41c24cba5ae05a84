import { ADDON_NAMES } from '../kubectl/addons/addons.ts';
import { UsageError } from './Subcommand.ts';

/** Returns the add-ons that `--addons` names, each time as a list with commas. */
export function addonsFlag(lists: readonly string[] = []): readonly string[] {
  const names = lists.flatMap((list) => list.split(','));
  const unknown = names.find((name) => !ADDON_NAMES.includes(name));
  if (unknown === undefined) return names;
  throw new UsageError(`--addons takes ${ADDON_NAMES.join(', ')}, not "${unknown}"`);
}
