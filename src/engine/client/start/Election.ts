import { SECOND } from '../../sim/time.ts';

/** The settings of a leader election. Plain data. */
export interface Election {
  /** When false, the process works without a Lease. */
  readonly isOn: boolean;
  readonly namespace: string;
  readonly lease: string;
  /** Another process takes over when it has seen no renewal for this long. */
  readonly leaseUs: number;
  /** The holder gives up when it could not renew for this long. */
  readonly renewUs: number;
  /** The interval of the holder's renewals, and the shortest one of the others' attempts. */
  readonly retryUs: number;
}

/** Returns the default settings for a Lease. */
export function usualElection(lease: string): Election {
  const times = { leaseUs: 15 * SECOND, renewUs: 10 * SECOND, retryUs: 2 * SECOND };
  return { isOn: true, namespace: 'kube-system', lease, ...times };
}
