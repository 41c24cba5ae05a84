import type { NetworkNamespace } from '../../network/interfaces/NetworkNamespace.ts';
import type { NetAccess } from '../../network/client/tools/NetAccess.ts';
import type { LoadRequest } from '../../network/load/parseFortio.ts';
import type { Command, Launch, ProgramHost, Start } from '../programs/Program.ts';
import type { StopHandler } from '../stop/StopHandler.ts';

/** What tools use of the container in which they run. */
export interface Container extends NetAccess {
  readonly facts: ProgramHost;
  /** Tools that a package manager has added. */
  readonly installed: readonly string[];
  install(tools: readonly string[]): void;
  /** Writes to the streams of a session, past any redirection. */
  output(session: number, stream: 'stdout' | 'stderr', text: string): void;
  /** Returns whether a word names a program of the image. */
  hasProgram(word: string): boolean;
  /** Starts a program of the image. */
  launch(pid: number, command: Command): Launch;
  /** Opens the server of a process, or replaces it. Returns false when its port is in use. */
  serve(pid: number, server: NonNullable<Start['server']>): boolean;
  /** Reports a feature that a process has used and that is not modelled. */
  report(pid: number, feature: string): void;
  /** Returns whether a process may go on without a missing file, and then says so. */
  assumesFile(path: string, pid: number): boolean;
  /**
   * Resumes a process after work that takes some time, and after that of the others. Unlike a
   * `Wait` for a moment, this keeps the cause of the present step.
   */
  resumeAfterWork(pid: number, us: number): void;
  /** Starts a load test. The process is resumed with its `Finding`. */
  startLoad(pid: number, request: LoadRequest): void;
  networkNamespace(): NetworkNamespace;
  /** Sends a signal to a main process that runs without the interpreter. */
  signalMain(name: string): void;
  /** Runs a program's handler of a signal. The process is resumed with its exit code. */
  shutDown(pid: number, handler: StopHandler): void;
}
