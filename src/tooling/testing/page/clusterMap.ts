import type { Query } from './queries.ts';
import { byId, byRole } from './queries.ts';

/** Finds a Pod on the map by `namespace/name`, optionally with the STATUS that it must show. */
export const podOnMap = (key: string, status = ''): Query =>
  byRole('listitem', `Pod ${key}, ${status}`, byId('region/cluster'));
