import type { Fault } from '../../../engine/api/ClusterCommand.ts';
import type { Files } from '../../../engine/shell/Files.ts';
import type { Environment } from '../../../engine/shell/Tool.ts';
import type { MachineView } from '../../../protocol/machine.ts';
import type { Transport } from '../../kubectl/client/Transport.ts';
import type { ProgramIo } from '../AsyncPrograms.ts';
import type { SendOrder } from '../Clusters.ts';

/** One run of a program that inspects or changes a machine. */
export interface NodeRun extends ProgramIo {
  readonly args: readonly string[];
  readonly env: Environment;
  readonly files: Files;
  /** Is `files` within `ssh`, and undefined outside of it. */
  readonly nodeFiles?: Files;
  /** The machine at the start of the program. */
  readonly machine: MachineView;
  readonly transport: Transport;
  readonly order: SendOrder;
}

/** A program of a node. Returns its exit code, or nothing for success. */
export type NodeTool = (run: NodeRun) => Promise<number | void>;

/** Stops or starts a machine, a process or a container. */
export async function sendFault({ order }: NodeRun, fault: Fault): Promise<void> {
  await order({ ask: 'command', command: { do: 'fault', fault } });
}
