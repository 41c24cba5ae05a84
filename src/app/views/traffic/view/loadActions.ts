import { fetchClicked } from '../../../base/kit/fetchLate.ts';

/** Loads the actions of the view Traffic for code outside of it. Resolves to undefined on failure. */
export const loadActions = () => fetchClicked(() => import('./actions.ts'));
