/**
 * The kernel's lists of addresses that a rule has seen, by the list's name.
 * Models: linux/net/netfilter/xt_recent.c
 */
export interface RecentList {
  /** Whether the address was recorded within the last `seconds`. */
  seen(list: string, ip: string, seconds: number): boolean;
  note(list: string, ip: string): void;
}

/** Stores nothing: every connection is the first of its client. */
export const NO_RECENT: RecentList = { seen: () => false, note: () => undefined };
