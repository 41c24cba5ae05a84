import { setNoRoom } from '../stores/playback.ts';
import { SessionError } from './session.ts';

/** Shows a note and returns true when a start was refused because of other profiles' presets. */
export function reportNoRoom(error: unknown): boolean {
  const noRoom = error instanceof SessionError && error.code === 'TooLarge';
  setNoRoom(noRoom);
  return noRoom;
}
