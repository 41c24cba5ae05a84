import type { ReactNode } from 'react';
import type { ArrangedPod, PodSlot } from '../../../base/graph/arrangePods.ts';
import type { PodRow } from '../../../../protocol/rows.ts';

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
  /** The height that each tank keeps free of Pods, for a rule. */
  readonly ruleHeight?: number;
  /** Tells which Pods the picture is about. In a crowded node, the others are only counted. */
  readonly isInFocus?: ((pod: PodRow) => boolean) | undefined;
  /** The others are only counted in every node, however much room it has. */
  readonly foldsOthers?: boolean;
}

export const NO_MARKS: PodMarks = { notes: new Map(), outlines: new Map() };
