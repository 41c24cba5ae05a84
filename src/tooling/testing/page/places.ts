import type { Place } from '../waysToPlaces.ts';
import { WAYS } from '../waysToPlaces.ts';
import { clickId } from './actions.ts';

/** Opens a place as a user does, from the cluster of a wide window. */
export async function openPlace(place: Place): Promise<void> {
  for (const id of WAYS[place]) await clickId(id);
}
