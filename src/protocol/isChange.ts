import type { ClusterCommand } from '../engine/api/ClusterCommand.ts';

const READS = new Set(['GET', 'HEAD', 'OPTIONS']);

/** Returns whether a command may have changed something. The calls of one `docker` command count once. */
export function isChange(c: ClusterCommand): boolean {
  if (c.do === 'request')
    return !READS.has(c.method) && !c.query?.['continues'] && c.query?.['dryRun'] === undefined;
  if (c.do === 'kubeadm') return c.step === 'begin';
  if (c.do === 'break') return ['begin', 'puzzle', 'mend'].includes(c.step);
  return c.do !== 'open' && c.do !== 'cancel';
}
