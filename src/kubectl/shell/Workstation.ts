import type { KubeConfig } from '../cli/Command.ts';
import type { LocalPorts } from '../client/LocalPorts.ts';
import type { Transport } from '../client/Transport.ts';
import type { Clusters } from './Clusters.ts';
import type { HomeFiles } from './HomeFiles.ts';

/** The user's machine outside of the cluster. All of its terminals share it. */
export interface Workstation {
  readonly transport: Transport;
  readonly config: KubeConfig;
  readonly files: HomeFiles;
  readonly ports: LocalPorts;
  /** Is undefined when there is only the cluster of the transport. */
  readonly clusters: Clusters | undefined;
  readonly history: string[];
}

/** What programs need of the terminal in which they run. */
export interface Keyboard {
  /** Returns whether a process belongs to the command that the terminal waits for. */
  isForeground(pid: number): boolean;
  /** Returns whether a person types the commands, and not a script or a test. */
  isAttended(): boolean;
  /** Reads a line; returns undefined at the end of the input. */
  ask(prompt: string, signal: AbortSignal): Promise<string | undefined>;
  /** Holds back further commands while a file is edited. */
  pause(): Promise<void>;
  /** Passes the next Ctrl-C to a handler instead of ending the program. */
  onInterrupt(handler: (() => void) | undefined): void;
}
