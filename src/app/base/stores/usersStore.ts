import { create } from 'zustand';

interface UsersState {
  /** The strip is `open` from the first request on. A link or a task may have `asked` for it before that. */
  readonly strip: 'closed' | 'asked' | 'open';
  /** Why the requests could not be started, or ''. */
  readonly error: string;
  /** What the requests need is being added. */
  readonly isStarting: boolean;
  /** The map on screen has the button that sends requests, so nothing else needs to. */
  readonly isButtonOnMap: boolean;
  /** The key of the workload whose calls the map with users shows, or ''. */
  readonly workload: string;
}

/** The state of the strip of what users get, and of the controls that send their requests. */
export const useUsers = create<UsersState>(() => ({
  strip: 'closed',
  error: '',
  isStarting: false,
  isButtonOnMap: false,
  workload: '',
}));

/** Opens or closes the strip. */
export function setStrip(strip: UsersState['strip']): void {
  useUsers.setState({ strip, error: '' });
}

/** Shows the strip before any request, or takes that back. */
export function askForStrip(isAsked: boolean): void {
  if (isAsked || useUsers.getState().strip === 'asked') setStrip(isAsked ? 'asked' : 'closed');
}

/** Records whether requests are being prepared, or why that has failed. */
export function setStarting(isStarting: boolean, error = ''): void {
  useUsers.setState({ isStarting, error });
}

/** Records whether the map has the button. */
export function setButtonOnMap(isButtonOnMap: boolean): void {
  useUsers.setState({ isButtonOnMap });
}

/** Chooses the workload whose calls the map shows. */
export function chooseWorkload(workload: string): void {
  useUsers.setState({ workload });
}
