/** What needs room in a machine's card besides its Pods. */
export interface Fittings {
  /** The width of its labels' tag; 0 without labels. */
  readonly tagWidth: number;
  /** A cordon has a lid, and all taints share another. */
  readonly lids: number;
  readonly disks: number;
}

/** A machine to be placed. The workers of a zone must follow each other. */
export interface MachineInput {
  readonly name: string;
  readonly controlPlane: boolean;
  /** It has not joined. Such machines come last. */
  readonly aside?: boolean;
  readonly zone?: string;
  /** What is allocatable, in cells; 0 or absent if it is unknown. */
  readonly cpuCells?: number;
  readonly memoryCells?: number;
  readonly fittings?: Fittings;
}

/** The height of a tag, a lid or a disk with its gap. */
export const FITTING_H = 18;
export const NO_FITTINGS: Fittings = { tagWidth: 0, lids: 0, disks: 0 };
