import type { ClusterCommand, RecordedCommand } from '../engine/api/ClusterCommand.ts';

const READS = new Set(['GET', 'HEAD', 'OPTIONS']);

/** Returns whether a command may have changed something. The calls of one `docker` command count once. */
export function isChange(c: ClusterCommand): boolean {
  if (c.do === 'request')
    return !READS.has(c.method) && !c.query?.['continues'] && c.query?.['dryRun'] === undefined;
  if (c.do === 'kubeadm') return c.step === 'phase';
  return c.do !== 'open' && c.do !== 'cancel';
}

/** Returns the first change of the run of kubeadm that a command belongs to. */
function kubeadmRun(commands: readonly RecordedCommand[], n: number): RecordedCommand | undefined {
  const limit = commands.findLastIndex(
    ({ command: c }, i) => i <= n && c.do === 'kubeadm' && c.step !== 'phase',
  );
  const c = commands[limit]?.command;
  if (c?.do !== 'kubeadm' || c.step === 'end') return undefined;
  return commands.find((r, i) => i > limit && isChange(r.command));
}

/**
 * Returns the virtual time at which the user's last action began to change something, µs; 0 for none.
 * The requests of one Apply are one action, and so is one run of kubeadm.
 */
export function lastChange({
  commands,
}: {
  readonly commands: readonly RecordedCommand[];
}): number {
  const last = commands.findLastIndex((c) => isChange(c.command));
  const run = kubeadmRun(commands, last);
  if (run) return run.at;
  if (!commands[last]?.continues) return commands[last]?.at ?? 0;
  const begins = commands.findLastIndex(
    (c, i) => i < last && c.command.do === 'request' && !c.continues,
  );
  return commands.find((c, i) => i >= begins && isChange(c.command))!.at;
}
