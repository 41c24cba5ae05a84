/** The largest number of Services that Path and Race can assume. */
export const SERVICES_MAX = 30_000;
