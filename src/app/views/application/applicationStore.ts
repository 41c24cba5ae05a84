import type { Application } from '../../../protocol/application.ts';
import { setAccessShown, useAccessShown } from '../../base/stores/accessShown.ts';
import { createPinnable } from '../../base/kit/pinnable.ts';

interface ApplicationState {
  /** Undefined until the worker has answered. Parts that did not change keep their identity. */
  readonly facts: Application | undefined;
  readonly shows: 'diagram' | 'reach';
  /** The key of the opened Pod, or ''. */
  readonly pod: string;
  /** The key of the workload whose rollout is drawn in place of the diagram, or ''. */
  readonly rollout: string;
  /** Namespaces that the user has opened or folded. */
  readonly unfolded: Readonly<Record<string, boolean>>;
  /** A request is being drawn, so no column may move. */
  readonly holding: boolean;
  /** Keys whose Namespaces must be open, such as the stops of a request. */
  readonly needed: readonly string[];
  /** The Services and workloads that the user's own requests have reached. */
  readonly reached: readonly string[];
}

export const useApplication = createPinnable<ApplicationState>(() => ({
  facts: undefined,
  shows: 'diagram',
  pod: '',
  rollout: '',
  unfolded: {},
  holding: false,
  needed: [],
  reached: [],
}));

useAccessShown.subscribe((isShown) => isShown && setOpenedPod(''));

/** Takes the worker's facts; undefined when they are no longer followed. */
export function setFacts(facts: Application | undefined): void {
  useApplication.setState({ facts });
}

/** Shows the diagram or "Who may talk", and leaves an opened Pod or rollout. */
export function showApplicationTab(shows: ApplicationState['shows']): void {
  setAccessShown(false);
  useApplication.setState({ shows, pod: '', rollout: '' });
}

/** Shows "Who may talk" as soon as no Pod is open. */
export function preferMatrix(): void {
  useApplication.setState({ shows: 'reach' });
}

/** Shows the inside of a Pod; '' for none. */
export function setOpenedPod(pod: string): void {
  useApplication.setState({ pod });
}

/** Shows the rollout of a workload; '' for none. */
export function setOpenedRollout(rollout: string): void {
  useApplication.setState({ rollout });
}

/** Opens or folds a Namespace. */
export function setUnfolded(namespace: string, open: boolean): void {
  useApplication.setState((s) => ({ unfolded: { ...s.unfolded, [namespace]: open } }));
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
