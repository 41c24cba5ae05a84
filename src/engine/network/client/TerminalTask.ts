import type { KernelRequest } from './NetRequest.ts';

/** A request of a client program in the terminal, such as curl. */
export interface TerminalTask {
  readonly request: KernelRequest;
  /** The machine on which the program runs; '' is outside of the cluster. */
  readonly node: string;
  /** The content of `/etc/hosts`. */
  readonly hosts: string;
}
