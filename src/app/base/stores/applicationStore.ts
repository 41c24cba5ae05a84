import { create } from 'zustand';
import type { Application } from '../../../protocol/application.ts';
import type { Effects } from '../../../protocol/effects.ts';
import type { SubviewName } from '../../../protocol/subviews.ts';
import { useView } from './viewStore.ts';

/** The user's last action. */
export interface LastAction {
  readonly effects: Effects;
  /** The facts from before it, if they were followed then. */
  readonly before: Application | undefined;
}

interface ApplicationState {
  /** Undefined until the worker has answered. Parts that did not change keep their identity. */
  readonly facts: Application | undefined;
  readonly action: LastAction | undefined;
  readonly shows: 'diagram' | SubviewName;
  /** What the subview is about, such as the key of the opened Pod; or ''. */
  readonly subject: string;
  /** The key of a Pod that opens as soon as it exists, or ''. */
  readonly awaitedPod: string;
  /** The key of the workload whose rollout is drawn in place of the diagram, or ''. */
  readonly rollout: string;
  /** The user opened that picture, so it stays after its rollout has ended. */
  readonly isRolloutPinned: boolean;
  /** The key of the object that a large application shows in detail, or ''. */
  readonly focus: string;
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
  action: undefined,
  shows: 'diagram',
  subject: '',
  awaitedPod: '',
  rollout: '',
  isRolloutPinned: false,
  focus: '',
  unfolded: {},
  holding: false,
  needed: [],
  reached: [],
}));

// Whatever leads back to the view expects to find the application there, and Access does not show it.
useView.subscribe(({ view }, was) => {
  if (view !== was.view && useApplication.getState().shows === 'access') showSubview('diagram');
});

/** Takes the worker's facts; undefined when they are no longer followed. */
export function setFacts(facts: Application | undefined, action?: LastAction): void {
  useApplication.setState({ facts, action });
}

/** Shows a subview or the diagram. An opened rollout stays behind a subview. */
export function showSubview(shows: ApplicationState['shows'], subject = ''): void {
  useApplication.setState({ shows, subject, awaitedPod: '' });
}

/** Shows a tab of the view, and leaves an opened Pod or rollout. */
export function showApplicationTab(shows: ApplicationState['shows']): void {
  showSubview(shows);
  setOpenedRollout('');
}

/** Shows the diagram until a Pod exists, and then the inside of that Pod. */
export function awaitPod(awaitedPod: string): void {
  useApplication.setState({ shows: 'diagram', subject: '', awaitedPod });
}

/** Draws the rollout of a workload in place of the diagram; '' for none. */
export function setOpenedRollout(rollout: string, { isPinned = false } = {}): void {
  useApplication.setState({ rollout, isRolloutPinned: isPinned });
}

/** Shows one object of a large application in detail; '' for all of it. */
export function setFocus(focus: string): void {
  useApplication.setState({ focus });
}

/** Opens or folds a Namespace. */
export function setUnfolded(namespace: string, open: boolean): void {
  useApplication.setState((s) => ({ unfolded: { ...s.unfolded, [namespace]: open } }));
}

/** Replaces all choices of which Namespaces are open or folded, and closes the focus. */
export function resetUnfolded(unfolded: ApplicationState['unfolded'] = {}): void {
  useApplication.setState({ unfolded, focus: '' });
}

/** Keeps the Namespaces of these keys open, and no longer those of `former`. */
export function keepUnfolded(keys: readonly string[], former: readonly string[] = []): void {
  useApplication.setState((s) => ({
    needed: [...s.needed.filter((key) => !former.includes(key)), ...keys],
  }));
}

/** Keeps the columns in place, or lets them move again. */
export function holdColumns(holding: boolean): void {
  useApplication.setState({ holding });
}

/** Records that a request has reached these Services and workloads. */
export function markReached(keys: readonly string[]): void {
  useApplication.setState((s) => ({ reached: [...new Set([...s.reached, ...keys])] }));
}

/** Forgets what requests have reached. */
export function forgetReached(): void {
  useApplication.setState({ reached: [] });
}
