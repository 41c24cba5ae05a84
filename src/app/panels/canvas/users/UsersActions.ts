import { createContext } from 'react';

/** What the parts of the map with users do when they are pressed. */
export interface UsersActions {
  /** Takes the key of a workload's object. Choosing it again returns to the entry path. */
  readonly choose: (workload: string) => void;
  /** Opens the inspector for the id of a machine or a program. */
  readonly select: (id: string) => void;
  readonly openControlPlane: () => void;
  /** Is missing if the cluster must not be changed. */
  readonly switchPower?: (target: string, isOn: boolean) => void;
}

/** Is undefined in a place without controls. */
export const UsersControls = createContext<UsersActions | undefined>(undefined);
