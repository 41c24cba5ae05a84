/** What the runtime needs of a static Pod of the control plane. Plain data. */
export interface StaticSpec {
  /** `namespace/name`. */
  readonly key: string;
  /** Changes with the Pod in the manifest. */
  readonly hash: string;
  /** The path of the manifest. */
  readonly file: string;
  readonly image: string;
  readonly argv: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  /** Paths in the container with their paths on the machine, parents first. */
  readonly mounts: readonly (readonly [path: string, host: string])[];
}

/** How a container has ended. */
export interface ContainerEnd {
  readonly at: number;
  readonly exitCode: number;
  readonly reason: string;
  readonly message?: string;
  /** Its process was stopped from outside, so the kubelet does not restart it. */
  readonly isHeld?: true;
}

/** One start of a program. */
export interface StaticAttempt {
  readonly id: string;
  readonly attempt: number;
  /** The incarnation of the process. */
  readonly incarnation: number;
  readonly startedAt: number;
  readonly end?: ContainerEnd;
}

/** A static Pod of the control plane in the runtime. */
export interface StaticPodRun {
  readonly spec: StaticSpec;
  readonly createdAt: number;
  /** Its newest container and the one before. */
  readonly containers: readonly StaticAttempt[];
}

/** Runs by program. It is null until the kubelet has read its manifests. */
export type StaticPodRuns = Readonly<Record<string, StaticPodRun>> | null;
