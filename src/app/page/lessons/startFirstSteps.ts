import { fetchClicked } from '../../base/kit/fetchLate.ts';

/** Opens the first lesson of the course for beginners. */
export async function startFirstSteps(): Promise<void> {
  const code = await fetchClicked(() => import('./openLink.ts'));
  await code?.openLink(new URLSearchParams({ lesson: 'first-pod' }), '');
}
