import type { Downloads } from '../download/Downloads.ts';
import type { KubeConfig } from '../kubectl/cli/Command.ts';
import type { LocalPorts } from '../kubectl/client/LocalPorts.ts';
import type { Transport } from '../kubectl/client/Transport.ts';
import type { Clusters, SendOrder } from './Clusters.ts';
import type { Completions } from './completions.ts';
import type { EditFile } from './EditedFile.ts';
import type { FileSystem } from '../../engine/shell/FileSystem.ts';

/** Clears a terminal's screen. */
export const CLEAR = '\x1b[H\x1b[2J';

/** The files of the machine on which a shell runs. */
export interface TerminalFiles extends FileSystem {
  /** Where the shell starts. */
  readonly directory: string;
  readonly home: string;
  /** Adds a file that only shells see. */
  provide(path: string, text: string): void;
  /** Makes a file reachable that the host can read but does not list. */
  discover?(path: string): void;
  /** Gives the host back a file that a redirection has just emptied, if one of the inputs is unreadable. */
  spare?(path: string, inputs: readonly string[]): void;
}

/** The terminal of a command. Background jobs write to that of the latest command. */
export interface ShellIo {
  readonly out: (text: string) => void;
  readonly err: (text: string) => void;
  readonly clear: () => void;
  /** Reads a line; returns undefined at the end of the input. The signal withdraws the request. */
  readonly ask?: (prompt: string, signal: AbortSignal) => Promise<string | undefined>;
  /** Is absent where no editor can take the terminal's place. */
  readonly edit?: EditFile | undefined;
}

/** What `ssh` uses of the shell on a node; see `Shell`. */
export interface LoginShell {
  readonly prompt: string;
  readonly exited: boolean;
  readonly logins: readonly string[];
  run(input: string, io: ShellIo, signal: AbortSignal): Promise<number>;
  complete(line: string): Promise<Completions>;
  interrupt(): void;
  close(): void;
}

/** The user's machine outside of the cluster. All of its terminals share it. */
export interface Workstation {
  readonly transport: Transport;
  readonly config: KubeConfig;
  readonly files: TerminalFiles;
  /** Is set within `ssh`: the node, the number of sessions, and the files outside of them. */
  readonly node?: {
    readonly name: string;
    readonly depth: number;
    readonly outside?: FileSystem;
  };
  readonly ports: LocalPorts;
  /** Is undefined when there is only the cluster of the transport. */
  readonly clusters: Clusters | undefined;
  /** Reaches the cluster's machines. Is undefined when only its API can be reached. */
  readonly order: SendOrder | undefined;
  /** Is undefined when no file can be downloaded. */
  readonly downloads: Downloads | undefined;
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
  /** Returns the terminal's editor, if it has one. */
  editor(): EditFile | undefined;
  /** Passes the next Ctrl-C to a handler instead of ending the program. */
  onInterrupt(handler: (() => void) | undefined): void;
  /** Names the shell of an `ssh` session while that reads the lines. */
  onRemote(shell: LoginShell | undefined): void;
  /** Starts a shell on another machine. */
  login(machine: Workstation): LoginShell;
}
