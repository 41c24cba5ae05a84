import type { ClusterCommand, RecordedCommand } from '../engine/api/ClusterCommand.ts';

const READS = new Set(['GET', 'HEAD', 'OPTIONS']);

/** Returns whether a command may have changed something. The calls of one `docker` command count once. */
export function isChange(c: ClusterCommand): boolean {
  if (c.do === 'request')
    return !READS.has(c.method) && !c.query?.['continues'] && c.query?.['dryRun'] === undefined;
  return c.do !== 'open' && c.do !== 'cancel';
}

/** Returns the virtual time of the last change that the visitor made before now, µs; 0 for none. */
export function lastChange({
  commands,
}: {
  readonly commands: readonly RecordedCommand[];
}): number {
  return commands.findLast((c) => isChange(c.command))?.at ?? 0;
}
