import type { TaskRequest } from './NetRequest.ts';

/**
 * The path of a request command that goes into the network and not to the API server. Its body is
 * a `TerminalTask`, and that of its response a `Finding`. No HTTP client can send it: it has no slash.
 */
export const NETWORK_PATH = 'network';

/** A request of a client program in the terminal, such as curl. */
export interface TerminalTask {
  readonly request: TaskRequest;
  /** The machine on which the program runs; '' is outside of the cluster. */
  readonly node: string;
  /** The content of `/etc/hosts`. */
  readonly hosts: string;
}
