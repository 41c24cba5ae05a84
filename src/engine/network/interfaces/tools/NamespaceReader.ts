import type { NetworkNamespace } from '../NetworkNamespace.ts';

/** One run of a program that reads a network namespace. */
export interface Reading {
  readonly args: readonly string[];
  readonly namespace: NetworkNamespace;
  /** Selects BusyBox's format instead of that of iproute2 or net-tools. */
  readonly busybox: boolean;
  readonly uid: number;
  /** Says on standard error what the output lacks. */
  readonly omits: (feature: string) => void;
}

/** Returns the lines of such a program. */
export type NamespaceReader = (reading: Reading) => readonly string[];
