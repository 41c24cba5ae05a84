import type { Way } from '../../../base/item/OpenItem.ts';

/** An item whose code and content have arrived. Nothing in the page has changed for it yet. */
export interface Item {
  /** Sets its cluster up out of sight, if there is time before it is opened. */
  readonly runAhead?: () => void;
  /** Shows what needs no cluster. */
  readonly show?: () => Promise<void> | void;
  /** Takes over the page's cluster. The next move may begin once this has resolved. */
  readonly enter?: (way: Way) => Promise<void>;
  /** Resolves when its cluster is set up. */
  readonly ready?: () => Promise<void>;
  /** Downloads the code for its commands, which must not delay that of the worker. */
  readonly loadShell?: () => Promise<unknown>;
}

export interface Preparation {
  readonly url: URL;
  /** The window is still empty, so the item appears as early as it can. */
  readonly isFirst: boolean;
  /** Aborts when the item is left, or will not be opened after all. */
  readonly signal: AbortSignal;
}
