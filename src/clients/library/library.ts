import type * as api from './api.ts';
import { openCluster } from './openCluster.ts';

/** The entry of the package; `api.ts` has its documentation. */
export const createCluster: typeof api.createCluster = async (options) =>
  openCluster(options).cluster;
