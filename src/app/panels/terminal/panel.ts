import { fetchLate } from '../../base/kit/fetchLate.ts';
import { holdEarlyKeys } from './earlyKeys.ts';

export const load = async () => {
  holdEarlyKeys();
  // The screen would otherwise be requested only after the shell has arrived. Its first use reports a failure.
  fetchLate(() => import('./ScreenTerminal.tsx')).catch(() => undefined);
  return (await import('./Terminal.tsx')).Terminal;
};
