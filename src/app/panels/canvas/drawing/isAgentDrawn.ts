import type { MachineFacts } from '../facts/readMap.ts';

/** Returns the program at a station. The eBPF agent takes the place of kube-proxy. */
export function programAt({ programs }: MachineFacts, station: string): string {
  return station === 'kube-proxy' && programs['ebpf-agent'] ? 'ebpf-agent' : station;
}

/**
 * Returns whether a node's agent has a station. Until the cluster has answered, all are expected.
 * A `folded` agent has one only while it fails, or is down on a machine that runs.
 */
export function isAgentDrawn(machine: MachineFacts, station: string, folded: boolean): boolean {
  const { node, programs } = machine;
  const program = programs[programAt(machine, station)];
  if (program?.symptom) return true;
  if (folded) return program?.state === 'down' && node?.powered === true;
  return program !== undefined || node === undefined;
}
