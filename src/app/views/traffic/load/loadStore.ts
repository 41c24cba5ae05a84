import { create } from 'zustand';

/** The settings of a Pod's load. */
export interface LoadChoice {
  readonly perSecond: number;
  readonly connections: number;
  readonly keepAlive: boolean;
}

interface LoadTabState {
  readonly choice: LoadChoice;
  /** The key of what is being prepared, or ''. */
  readonly doing: '' | 'example' | 'client' | 'start';
  /** Why the last action failed, or ''. */
  readonly error: string;
}

/** The state of the tab Load. It is kept while another tab is open. */
export const useLoadTab = create<LoadTabState>(() => ({
  choice: { perSecond: 50, connections: 4, keepAlive: false },
  doing: '',
  error: '',
}));

/** Changes some settings of the load. */
export function setLoadChoice(change: Partial<LoadChoice>): void {
  useLoadTab.setState((s) => ({ choice: { ...s.choice, ...change } }));
}

/** Drops the reason of a failed action. */
export function forgetError(): void {
  useLoadTab.setState({ error: '' });
}

/** Notes what is being prepared, or why it failed. */
export function setDoing(doing: LoadTabState['doing'], error = ''): void {
  useLoadTab.setState({ doing, error });
}
