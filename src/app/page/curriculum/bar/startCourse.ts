import { fetchClicked } from '../../../base/kit/fetchLate.ts';

/** Downloads the course, and does what its Start button does. */
export async function startCourse(): Promise<void> {
  await (await fetchClicked(() => import('./openStart.ts')))?.openStart();
}
