import { late } from '../../../base/kit/late.tsx';

export const LateConvertRow = late(async () => (await import('./ConvertRow.tsx')).ConvertRow);

export const LateCompare = late(async () => (await import('./Compare.tsx')).Compare);
