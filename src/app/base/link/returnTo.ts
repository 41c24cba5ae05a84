import { create } from 'zustand';

/** The URL of the task from which the open article was looked up. */
export const useReturnTo = create<string | undefined>(() => undefined);

/** Returns the way back of the current history entry, which keeps it over a reload. */
export function returnOfEntry(): string | undefined {
  return (window.history.state as { returnTo?: string } | null)?.returnTo;
}

/** Takes the way back from the current history entry. */
export function readReturn(): void {
  useReturnTo.setState(returnOfEntry(), true);
}
