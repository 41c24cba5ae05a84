import type { Target } from '../../../../protocol/parties.ts';
import type { Answers } from '../../../../protocol/questions.ts';
import type { PodRow } from '../../../../protocol/rows.ts';
import { LEFT } from './breakages.ts';

/** The open connections to a Pod that has left its Service, and the mode of the node that tracks them. */
export interface Standing {
  readonly pod: string;
  readonly count: number;
  readonly mode: string;
}

/** Returns the Pod that the user has taken out of a Service. */
export function leftPod(pods: Iterable<PodRow>, { namespace, name }: Target): PodRow | undefined {
  return [...pods].find((pod) => pod.namespace === namespace && pod.labels[LEFT] === name);
}

/** Counts a node's open connections to such a Pod. */
export function standingOf(
  left: PodRow | undefined,
  table: Answers['connections'] | undefined,
  mode = 'iptables',
): Standing | undefined {
  if (!left || !table) return undefined;
  const open = table.rows.filter(
    ({ state, reply }) => state === 'ESTABLISHED' && reply.startsWith(`${left.ip}:`),
  );
  return { pod: left.name, count: open.length, mode };
}
