import { forNode } from '../../../course/scenarios/faults/UsualFault.ts';

/** Renders the commands of a fault for a machine, one to a line. */
export function Commands({ lines, machine }: { lines: readonly string[]; machine: string }) {
  return <code className="break-commands pre-wrap">{forNode(lines.join('\n'), machine)}</code>;
}
