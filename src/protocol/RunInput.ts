import type { RecordedCommand, Stamp } from '../engine/api/ClusterCommand.ts';
import type { ClusterConfig } from '../engine/api/ClusterConfig.ts';

/** The input that reproduces a run up to a moment. */
export interface RunInput {
  readonly config: ClusterConfig;
  readonly commands: readonly RecordedCommand[];
  readonly until: Stamp;
}
