import { create } from 'zustand';

interface UsersState {
  /** What the requests need is being added. */
  readonly isStarting: boolean;
  /** The map on screen has the button that sends requests, so nothing else needs to. */
  readonly isButtonOnMap: boolean;
}

/** The state of the controls that send users' requests. */
export const useUsers = create<UsersState>(() => ({ isStarting: false, isButtonOnMap: false }));

/** Records whether requests are being prepared. */
export function setStarting(isStarting: boolean): void {
  useUsers.setState({ isStarting });
}

/** Records whether the map has the button. */
export function setButtonOnMap(isButtonOnMap: boolean): void {
  useUsers.setState({ isButtonOnMap });
}
