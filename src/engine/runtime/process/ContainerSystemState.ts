import type { SystemState } from '../../shell/system/SystemState.ts';
import type { Stream } from '../../shell/SystemHost.ts';

/** The processes of a container that runs a script or has run a command. Plain immutable data. */
export interface ContainerSystemState {
  readonly system: SystemState;
  /** The times of its `processes.tick` entries in the queue. */
  readonly ticks: readonly number[];
  /** The main session's output after its last newline, which is not in the log yet. */
  readonly partial: Readonly<Record<Stream, string>>;
  /** The network task of each process that waits for one. */
  readonly tasks: Readonly<Record<number, number>>;
  /** The moment of the last `resumeAfterWork`. */
  readonly busyUntil?: number;
  /** The pid by which others see process 1 in a shared PID namespace. */
  readonly mainPid?: number;
  /** Tools that a package manager has added. Only in stored state; new ones are listed in a file. */
  readonly installed?: readonly string[];
  /** Features that NotModelled events have named. */
  readonly reported: readonly string[];
  /** Another container or the kubelet has changed a file since the last run. */
  readonly filesChanged?: boolean;
}

/** The state of a container before its first process. */
export const EMPTY_SYSTEM: ContainerSystemState = {
  system: { processes: [], pipes: [], lastPid: 0, lastPipe: 0, debt: 0, debtAt: 0 },
  ticks: [],
  partial: { stdout: '', stderr: '' },
  tasks: {},
  reported: [],
};
