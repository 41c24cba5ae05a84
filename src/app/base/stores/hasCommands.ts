import type { ClusterView } from './ClusterView.ts';

/** Returns whether the user has given this cluster a command, on any branch. */
export function hasCommands({ past }: Pick<ClusterView, 'past'>): boolean {
  return past?.branches.some((b) => b.commands > 0) === true;
}

/** Returns whether the present branch has a command that Undo could drop. */
export function hasUndoable({ past }: Pick<ClusterView, 'past'>): boolean {
  return past?.branches.some((b) => b.id === past.branch && b.commands > 0) === true;
}
