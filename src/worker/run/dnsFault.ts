import type { RecordedCommand } from '../../engine/api/ClusterCommand.ts';

/** Returns whether a fault of the catalogue is one of CoreDNS. */
export function isDnsFault(id: string): boolean {
  return id.startsWith('coredns-');
}

/** Returns the fault of CoreDNS that the user has last caused, unless it is a puzzle or repaired. */
export function dnsFault(commands: readonly RecordedCommand[]): string | null {
  const last = commands.findLast(
    ({ command: c }) => c.do === 'break' && c.step !== 'end' && isDnsFault(c.fault),
  )?.command;
  return last?.do === 'break' && last.step === 'begin' ? last.fault : null;
}
