import type { Discovered } from '../../../kubectl/discovery.ts';
import type { KubeWatchEvent } from '../../../kubectl/KubeRequest.ts';
import type { Finding } from '../../../network/client/NetTask.ts';

/** An object that must be gone before the command ends. */
export interface Deleted {
  readonly path: string;
  readonly uid: string;
}

/** An open watch, with what its printer remembers. */
export interface Watching {
  /** The request for its next part. */
  readonly path: string;
  /** The server has accepted it. */
  readonly isOpen: boolean;
  readonly skipsEvent: boolean;
  /** The first event that was printed. Printing it again brings a printer past its headers. */
  readonly first?: KubeWatchEvent | undefined;
  readonly widths: readonly number[];
}

/** What kubectl in a Pod keeps between its steps. Each repetition of a command must read the same. */
export interface KubectlState {
  /** The responses so far. */
  readonly findings: readonly Finding[];
  /** The files that it has read, by path; `-` is the standard input. */
  readonly inputs?: Readonly<Record<string, string>>;
  readonly discovered?: readonly Discovered[];
  /** A type was not among those, so it asks the server. */
  readonly discovery?: 'running' | 'done';
  /** One of these is set when the command has printed its output. */
  readonly deleted?: readonly Deleted[];
  readonly watching?: Watching;
}
