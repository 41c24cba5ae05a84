import type { RecordedCommand } from '../../engine/api/ClusterCommand.ts';
import { ETCD_PATH } from '../../engine/api/EtcdCall.ts';
import { KUBEADM_PATH } from '../../engine/api/KubeadmCall.ts';
import { isChange } from '../../protocol/isChange.ts';

/** Returns the beginning of the run of kubeadm that has sent the n-th command. */
function kubeadmRun(commands: readonly RecordedCommand[], n: number): RecordedCommand | undefined {
  const limit = commands.findLast(
    ({ command: c }, i) => i <= n && c.do === 'kubeadm' && c.step !== 'phase',
  );
  const [begin, c] = [limit?.command, commands[n]?.command];
  if (begin?.do !== 'kubeadm' || begin.step === 'end' || !c) return undefined;
  // A run that a reload has cut off has no end, so the command must be one that kubeadm sends.
  const isOwn =
    ('machine' in c && c.machine === begin.machine) ||
    (c.do === 'request' && [KUBEADM_PATH, ETCD_PATH].includes(c.path)) ||
    (c.do === 'fault' && c.fault.target === `${begin.machine}/kubelet`);
  return isOwn ? limit : undefined;
}

/** Returns whether a fault of the catalogue ends after the n-th command. One that a reload has cut off never does. */
export function isBeforeFaultEnd(commands: readonly RecordedCommand[], n: number): boolean {
  const next = commands.find(({ command: c }, i) => i > n && c.do === 'break')?.command;
  return next?.do === 'break' && next.step === 'end';
}

/** Returns the beginning of the fault of the catalogue that the n-th command is a part of. */
function faultBegin(commands: readonly RecordedCommand[], n: number): RecordedCommand | undefined {
  if (!isBeforeFaultEnd(commands, n)) return undefined;
  return commands.findLast(({ command: c }, i) => i <= n && c.do === 'break' && isChange(c));
}

/**
 * Returns the virtual time at which the user's last action began to change something, µs; 0 for none.
 * The requests of one Apply are one action, and so are one run of kubeadm and one fault of the catalogue.
 */
export function lastChange({
  commands,
}: {
  readonly commands: readonly RecordedCommand[];
}): number {
  // A run that only reads, such as `kubeadm token list`, is no action.
  const last = commands.findLastIndex(
    ({ command: c }) =>
      isChange(c) && !(c.do === 'kubeadm' && c.step === 'begin' && c.action === 'token'),
  );
  const run = faultBegin(commands, last) ?? kubeadmRun(commands, last);
  if (run) return run.at;
  if (!commands[last]?.continues) return commands[last]?.at ?? 0;
  const begins = commands.findLastIndex(
    (c, i) => i < last && c.command.do === 'request' && !c.continues,
  );
  return commands.find((c, i) => i >= begins && isChange(c.command))!.at;
}
