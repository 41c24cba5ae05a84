import type { ReactNode } from 'react';
import type { ArrangedPod, PodSlot } from '../../../base/graph/arrangePods.ts';
import { createPinnable, pin } from '../../../base/kit/pinnable.ts';

/** What a Pod's tile says besides its name. */
interface Note {
  readonly content: ReactNode;
  readonly width: number;
  readonly spoken: string;
}

/** What rules and changes add to the map's Pods. It is drawn by code that loads late. */
export interface PodMarks {
  /** By the Pod's key. `width` is that of the tile, which may have a tag for its version. */
  readonly notes: ReadonlyMap<string, (width: number, hasVersion: boolean) => Note | undefined>;
  /** The deleted Pods that keep their slots, by the name of their node. */
  readonly outlines: ReadonlyMap<
    string,
    readonly (ArrangedPod & { readonly draw: (slot: PodSlot) => ReactNode })[]
  >;
  /** The key of the Pod that the rules are about. If it waits for a node, it is among those that are drawn. */
  readonly explained?: string | undefined;
  /** The height that a still map keeps free of Pods in each tank, for its rule. */
  readonly ruleRoom?: number;
}

export const usePodMarks = createPinnable<PodMarks>(() => ({
  notes: new Map(),
  outlines: new Map(),
}));

/** Returns the pin that marks the Pods of a still map. */
export const pinPodMarks = (marks: PodMarks) => pin(usePodMarks, marks);

/** Marks the Pods of the live map. Returns how to remove the marks. */
export function markPods(marks: PodMarks): () => void {
  usePodMarks.setState(marks, true);
  return () => usePodMarks.setState(usePodMarks.getInitialState(), true);
}
