import type { RecordedCommand } from '../../../engine/api/ClusterCommand.ts';
import type { ClusterConfig } from '../../../engine/api/ClusterConfig.ts';
import type { Position } from '../../../protocol/Position.ts';
import type { Branch, KeyframeAt } from './Branch.ts';

/** Commands per chunk of a record. A full chunk never changes, so it is written once. */
const CHUNK = 128;

interface BranchRecord extends Omit<Branch, 'commands'> {
  readonly commands: readonly (readonly RecordedCommand[])[];
}

/** A moment of a run, including the number of commands executed before it. */
export type Moment = Position;

/** A run with its whole past as plain data. */
export interface RunRecord {
  readonly config: ClusterConfig;
  /** The greatest id of a branch. */
  readonly ids: number;
  /** The current branch is last. */
  readonly branches: readonly BranchRecord[];
  readonly moment: Moment;
  readonly byTime: boolean;
}

const chunks = new WeakMap<readonly RecordedCommand[], (readonly RecordedCommand[])[]>();

/** Splits commands into chunks, reusing full chunks whose content is unchanged. */
function chunksOf(commands: readonly RecordedCommand[]): readonly (readonly RecordedCommand[])[] {
  const known = chunks.get(commands) ?? [];
  const all: (readonly RecordedCommand[])[] = [];
  for (let i = 0; i < commands.length; i += CHUNK) {
    const old = known[all.length];
    const same = old?.length === CHUNK && old.every((command, n) => command === commands[i + n]);
    all.push(same ? old : commands.slice(i, i + CHUNK));
  }
  chunks.set(commands, all);
  return all;
}

/** Returns a branch as plain data, with those keyframes that are wanted. */
export function branchRecord(b: Branch, wanted: (k: KeyframeAt) => boolean): BranchRecord {
  return { ...b, commands: chunksOf(b.commands), keyframes: b.keyframes.filter(wanted) };
}

/** Returns the branch of a record. */
export function branchOf(r: BranchRecord): Branch {
  return { ...r, commands: r.commands.flat() };
}
