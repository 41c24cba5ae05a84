import type { CommandLine, Streams } from '../../../engine/kubectl/cli/CommandLine.ts';
import type { DownloadFailure } from '../../download/DownloadError.ts';
import type { Client } from '../client/Client.ts';
import type { Transport } from '../client/Transport.ts';
import type { FlagTable } from '../../../engine/kubectl/cli/flags.ts';
import type { ServerMachine } from '../../../engine/api/kubeconfig/reachServer.ts';
import type { LocalPorts } from '../client/LocalPorts.ts';
import type { Files } from '../../../engine/shell/Files.ts';

/** kubectl's environment: its identity, transport and output streams. */
export interface Env extends Streams {
  readonly transport: Transport;
  /** Resolves when the output so far has been taken: a full pipe delays it. */
  readonly drained?: () => Promise<void>;
  /** Cancels a running command, which then exits with code 130. */
  readonly signal: AbortSignal;
  readonly config: KubeConfig;
  /** What `-f URL` reads. `file` rejects with `DownloadError`, and `hints` has the advice for that. */
  readonly download?: {
    file(url: string): Promise<string>;
    hints(url: string, failure: DownloadFailure): string;
  };
  /** The working directory. */
  readonly cwd?: string;
  /** Returns the machine that answers at a name or address. */
  readonly findMachine?: (host: string) => Promise<ServerMachine | undefined>;
  /** The terminal's file system. */
  readonly files?: Files;
  /** Writes a file and creates its directories. */
  readonly writeFile?: (path: string, text: string) => void;
  /** Returns a seeded random number in [0, 1). */
  readonly random?: () => number;
  /** The version that kubectl reports as its own, when a node's package has another one. */
  readonly version?: string | undefined;
  /** Is called with every manifest that is read. */
  readonly onManifest?: (source: string, text: string) => void;
  /** Writes a text to a file, opens it in an editor, and returns what the file holds afterwards. */
  readonly edit?: ((path: string, text: string) => Promise<string>) | undefined;
  /** Reads a typed line, or undefined at the end. Is absent when standard input is no terminal. */
  readonly ask?: (prompt: string, withdraw: AbortSignal) => Promise<string | undefined>;
  /** Passes the next Ctrl-C to a handler instead of ending the command. */
  readonly onInterrupt?: (handler: (() => void) | undefined) => void;
  /** Runs a command in a Pod of the control plane, which has no container in the runtime. */
  readonly execInControlPlane?: (pod: unknown, command: readonly string[]) => Promise<number>;
  readonly ports?: LocalPorts;
}

/** The contexts other than the current one. */
export interface OtherContexts {
  /** Names of all contexts, the present one's too, sorted. */
  names(): Promise<readonly string[]>;
  use(name: string): Promise<void>;
}

/** The context of the open profile. Where there are files, the kubeconfig among them decides. */
export interface KubeConfig {
  readonly context: string;
  readonly cluster: string;
  readonly user: string;
  readonly server: string;
  namespace: string;
  /** Is absent when there are no other contexts. */
  readonly others?: OtherContexts;
}

/** One execution of a verb. */
export interface Invocation extends CommandLine {
  readonly env: Env;
  readonly client: Client;
}

/** A verb: its flags and what it does. Failures are thrown; see `errorText`. */
export interface Command {
  readonly flags: FlagTable;
  /** Required flags. */
  readonly required?: readonly string[];
  /** The arguments are not parsed, because they do not affect the result. */
  readonly deaf?: boolean;
  readonly run: (c: Invocation) => Promise<void>;
}

/** A verb with subcommands: `rollout` has `status`, `undo` … */
export interface CommandGroup {
  /** The command that runs when no subcommand is given. */
  readonly own?: Command;
  readonly verbs: Readonly<Record<string, Command | CommandGroup>>;
}
