import type { KubeObject } from '../../engine/api/meta/ObjectMeta.ts';

/** A command of the real kubectl and its output. */
export interface RecordedCommand {
  readonly command: string;
  readonly stdin?: string;
  readonly user?: string;
  readonly stdout: string;
  readonly stderr: string;
  readonly exitCode: number;
  readonly secondsAfterState: number;
  readonly took: number;
}

/** Commands that were run one after the other, and the objects before and after them. */
export interface Topic {
  readonly namespace: string;
  readonly stateAt: string;
  readonly state: readonly KubeObject[];
  readonly stateAfter?: readonly KubeObject[];
  readonly commands: readonly RecordedCommand[];
}
