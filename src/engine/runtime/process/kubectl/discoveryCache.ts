import type { Discovered } from '../../../kubectl/discovery.ts';
import { dirName } from '../../../shell/paths.ts';
import type { ToolContext } from '../../../shell/Tool.ts';
import { FileError } from '../../../shell/ToolError.ts';
import { parseJson } from '../../programs/parseJson.ts';

// Like the real kubectl, it keeps discovery in a file, and does without where it cannot write.

function cachePath({ env }: ToolContext): string {
  return `${env['HOME'] ?? ''}/.kube/cache/discovery/resources.json`;
}

/** A script can write anything into the file. */
function isDiscovered(item: Partial<Discovered> | null): item is Discovered {
  const { group, version, resource, responseKind, singularResource = '' } = item ?? {};
  const lists = [item?.shortNames ?? [], item?.categories ?? []];
  const names = [group, version, resource, responseKind?.kind, singularResource, ...lists.flat()];
  return lists.every(Array.isArray) && names.every((name) => typeof name === 'string');
}

export function readDiscovery(c: ToolContext): readonly Discovered[] {
  const list = parseJson(c.files.find(cachePath(c))?.text);
  return Array.isArray(list) ? list.filter(isDiscovered) : [];
}

export function writeDiscovery(c: ToolContext, discovered: readonly Discovered[]): void {
  try {
    c.files.makeDirectories(dirName(cachePath(c)));
    c.files.write(cachePath(c), JSON.stringify(discovered));
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
  }
}
