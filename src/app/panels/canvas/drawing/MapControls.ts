import { createContext } from 'react';
import type { ObjectRow, PodRow } from '../../../../protocol/rows.ts';

/** What the parts of the live map do when they are pressed. */
export interface MapActions {
  /** Takes the id of a machine, a program or an object. */
  readonly select: (id: string) => void;
  readonly selectPod: (pod: PodRow) => void;
  /** Takes a uid, or '' when the pointer leaves. */
  readonly hover: (uid: string) => void;
  readonly openDisk: (volume: ObjectRow) => void;
  readonly unfoldSystem: () => void;
  readonly openControlPlane: () => void;
}

/** Is undefined in a place without controls. */
export const MapControls = createContext<MapActions | undefined>(undefined);
