import type { Pod } from '../../engine/api/core/pod/fields.ts';
import type { FailureReason } from '../../engine/sim/FailureReason.ts';
import type { Login, LoginRejection } from '../../engine/runtime/programs/Login.ts';

/** A run of a container that has ended, with the variables that it had. */
export interface EndedRun {
  readonly failure: FailureReason;
  readonly env: Readonly<Record<string, string>> | undefined;
}

/** A running server that checks logins. */
export interface RunningDatabase {
  readonly container: string;
  readonly env: Readonly<Record<string, string>>;
  /** The accounts that its variables describe. */
  readonly stated: readonly Login[];
  readonly hasRejectedPassword: boolean;
  judge(login: Login): LoginRejection | undefined;
}

/** The reasons that the runtime of a node has recorded, and those that its servers would give. */
export interface FailureInternals {
  /** `id` is a `containerID` of the status. A run that has been removed is replaced by the next one. */
  endOf(pod: Pod, container: string, id: string): EndedRun | undefined;
  /** Returns whether the Pod has got another image or memory limit since that run of a container. */
  isReplaced(pod: Pod, container: string, id: string): boolean;
  /** Returns why a container is not created; for the name '', the Pod's sandbox. */
  refusalOf(pod: Pod, container: string): FailureReason | undefined;
  /** Returns why the last run of a container has not got the lock on its data. */
  lockOf(pod: Pod, container: string): FailureReason | undefined;
  /** Returns what a running container presents to the server that a variable names. */
  loginOf(pod: Pod, container: string, variable: string): Login | undefined;
  databaseIn(pod: Pod, port: number): RunningDatabase | undefined;
}
