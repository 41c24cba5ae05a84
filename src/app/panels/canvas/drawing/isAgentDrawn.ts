import type { MachineFacts } from '../facts/readMap.ts';

/**
 * Returns whether a node's agent has a station. Until the cluster has answered, all are expected.
 * A `folded` agent has one only while it fails, or is down on a machine that runs.
 */
export function isAgentDrawn(
  { node, programs }: MachineFacts,
  binary: string,
  folded: boolean,
): boolean {
  const program = programs[binary];
  if (program?.symptom) return true;
  if (folded) return program?.state === 'down' && node?.powered === true;
  return program !== undefined || node === undefined;
}
