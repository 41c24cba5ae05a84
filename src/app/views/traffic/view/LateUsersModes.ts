import { late } from '../../../base/kit/late.tsx';

/** The choice of kube-proxy's mode on the map with users. */
export const LateUsersModes = late(async () => (await import('./UsersModes.tsx')).UsersModes);
