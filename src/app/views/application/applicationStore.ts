import { create } from 'zustand';
import type { Application } from '../../../protocol/application.ts';

interface ApplicationState {
  /** Undefined until the worker has answered. Parts that did not change keep their identity. */
  readonly facts: Application | undefined;
  readonly shows: 'diagram' | 'reach';
  /** The key of the opened Pod, or ''. */
  readonly pod: string;
  /** Namespaces that the user has opened or folded. */
  readonly unfolded: Readonly<Record<string, boolean>>;
  /** A request is being drawn, so no column may move. */
  readonly holding: boolean;
  /** Keys whose Namespaces must be open, such as the stops of a request. */
  readonly needed: readonly string[];
  /** The Services and workloads that the user's own requests have reached. */
  readonly reached: readonly string[];
}

export const useApplication = create<ApplicationState>(() => ({
  facts: undefined,
  shows: 'diagram',
  pod: '',
  unfolded: {},
  holding: false,
  needed: [],
  reached: [],
}));
