import type { ClusterCommand } from '../engine/api/ClusterCommand.ts';
import type { Run } from './Run.ts';

const READS = new Set(['GET', 'HEAD', 'OPTIONS']);

/** Returns whether a command may have changed something. */
function changes(c: ClusterCommand): boolean {
  if (c.do === 'request') return !READS.has(c.method) && c.query?.['dryRun'] === undefined;
  return c.do !== 'open' && c.do !== 'cancel';
}

/** Returns the virtual time of the last change that the visitor made before now, µs; 0 for none. */
export function lastChange({ commands }: Run): number {
  return commands.findLast((c) => changes(c.command))?.at ?? 0;
}
