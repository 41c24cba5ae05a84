import { machineOf } from './actors.ts';
import type { Hop, HopParams } from './Hop.ts';

function reasonOf(holder: string, hops: readonly Hop[]): string | undefined {
  const did = (verb: string, target: string): boolean =>
    hops.some((hop) => hop.verb === verb && hop.object === target);
  if (did('Stopped', holder)) return 'off';
  if (did('Partitioned', holder)) return 'cut';
  // A scheduler uses only the API server of its own machine, and that only the etcd member there.
  if (did('Stopped', `${holder}/kube-apiserver`)) return 'server';
  if (did('Stopped', `${holder}/etcd`)) return 'etcd';
  const lacksMajority = ({ verb, from }: Hop): boolean =>
    verb === 'NoQuorum' && machineOf(from) === holder;
  return hops.some(lacksMajority) ? 'majority' : undefined;
}

/** Returns why a Lease was lost or has moved, if the earlier hops of its story show that. */
export function leaseCause(
  { verb, from, note }: Pick<Hop, 'verb' | 'from'> & { readonly note: string },
  earlier: () => readonly Hop[],
): HopParams {
  if (verb !== 'LostLease' && verb !== 'BecameLeader') return {};
  const holder = verb === 'LostLease' ? machineOf(from) : note;
  const reason = reasonOf(holder, earlier());
  return reason ? { reason, holder } : {};
}
