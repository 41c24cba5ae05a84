import type { Place } from '../../../e2e/tests/fixtures/places.ts';
import { WAYS } from '../../../e2e/tests/fixtures/places.ts';
import { clickId } from './actions.ts';

/** Opens a place as a user does, from the cluster of a wide window. */
export async function openPlace(place: Place): Promise<void> {
  for (const id of WAYS[place]) await clickId(id);
}
