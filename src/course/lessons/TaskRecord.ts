import type { Inventory } from './checks.ts';
import type { Task } from './Lesson.ts';
import type { ProjectFiles } from './project.ts';
import type { KeptResponses } from './sent.ts';
import type { Variables } from './variables.ts';

/** One second of the cluster's time, µs. */
export const SECOND = 1e6;

/** A moment of one branch: its time, the number of commands before it and the time of the last one. */
export interface Mark {
  readonly at: number;
  readonly commands: number;
  readonly last: number;
}

/** What happened in a task. Plain data, stored for a reload. */
export interface TaskRecord {
  readonly index: number;
  readonly begun: Mark;
  vars: Variables;
  /** The first values of the checks with `same`, by their index. */
  before?: Readonly<Record<number, string>>;
  /** The keys of the objects that it began with, of the kinds that the lesson reads. */
  readonly objects?: readonly string[];
  responses?: KeptResponses;
  /** Hashes of the lesson's folder as the task found it, and as the last steps left it. */
  folder?: { readonly begun: string; written: string };
  /** In a writing lesson: the folder before each task up to this one. */
  readonly stages?: readonly ProjectFiles[] | undefined;
  /** When the solution was run last, whether a step of it failed, and when it ended. */
  solved?: Mark & { failed: boolean; ended?: Mark };
  done?: Mark;
  /** The cluster's answer to the task's question. */
  observed?: string | undefined;
}

/** Returns the moment of a scene. */
export function markOf({ now, commands }: Inventory): Mark {
  return { at: now, commands: commands.length, last: commands.at(-1)?.at ?? 0 };
}

/** Returns whether a moment is in the past of a scene: not undone, and not on another branch. */
export function hasPassed(mark: Mark | undefined, { now, commands }: Inventory): boolean {
  if (!mark || now < mark.at) return false;
  const next = commands[mark.commands]?.at ?? Infinity;
  return (commands[mark.commands - 1]?.at ?? 0) === mark.last && next >= mark.at;
}

/** Returns whether anything but the solutions has written to the cluster since it was prepared. */
export function hasOwnWrites(records: readonly TaskRecord[], scene: Inventory): boolean {
  const solutions = records.flatMap(({ solved }) =>
    solved && hasPassed(solved.ended ?? solved, scene) ? solved : [],
  );
  return scene.commands.some(
    ({ isWrite, responses }, n) =>
      isWrite &&
      !responses?.[0]?.startsWith('4') &&
      n >= records[0]!.begun.commands &&
      !solutions.some(({ commands, ended }) => n >= commands && n < (ended?.commands ?? Infinity)),
  );
}

/** Returns the phase of a task whose checks do not pass. */
export function openPhase(
  task: Task,
  record: TaskRecord,
  scene: Inventory,
): 'open' | 'waiting' | 'stuck' {
  // In a task without a solution, waiting is the solution.
  const solved = task.solution.length > 0 ? record.solved : { ...record.begun, failed: false };
  if (!solved || !hasPassed(solved, scene)) return 'open';
  return solved.failed || scene.now - solved.at > task.within * SECOND ? 'stuck' : 'waiting';
}
