import { create } from 'zustand';
import type { RunningForward } from '../../../clients/kubectl/client/LocalPorts.ts';

/** The ports that `kubectl port-forward` serves in the page's terminals. */
export const useForwards = create<readonly RunningForward[]>(() => []);

/** Replaces them after one has started or ended. */
export function setForwards(forwards: readonly RunningForward[]): void {
  useForwards.setState(forwards, true);
}
