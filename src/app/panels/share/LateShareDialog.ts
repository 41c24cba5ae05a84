import { late } from '../../base/kit/late.tsx';

/** The dialog, loaded with its first use. */
export const LateShareDialog = late(async () => (await import('./ShareDialog.tsx')).ShareDialog);
