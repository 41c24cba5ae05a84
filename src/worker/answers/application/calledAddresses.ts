import { isSystemNamespace } from '../../../protocol/isSystemNamespace.ts';
import { parseKey } from '../../../protocol/keys.ts';
import type { ObservedCalls } from '../../read/ObservedCall.ts';

/** A program that calls more addresses than this has found them by itself. */
const ADDRESSES_MAX = 20;

const known = new WeakMap<ObservedCalls, { changes: number; addresses: readonly string[] }>();

/** Returns the addresses that the user's Pods have reached without a name. */
export function calledAddresses(calls: ObservedCalls | undefined): readonly string[] {
  if (!calls) return [];
  const last = known.get(calls);
  if (last?.changes === calls.changes) return last.addresses;
  const direct = calls
    .all()
    .filter(({ host, ip, end }) => host === ip && end === 'accepted')
    .filter(({ pod }) => !isSystemNamespace(parseKey(pod).namespace));
  const all = [...new Set(direct.map(({ ip }) => ip))];
  const addresses = all.length > ADDRESSES_MAX ? [] : all;
  known.set(calls, { changes: calls.changes, addresses });
  return addresses;
}
