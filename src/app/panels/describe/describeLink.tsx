import { createRoot } from 'react-dom/client';
import { fetchClicked } from '../../base/kit/fetchLate.ts';
import { session } from '../../base/session/session.ts';
import { reportFailure } from '../../base/stores/failureStore.ts';
import type { Scene } from '../../base/stores/Scene.ts';

async function openForm(image: string): Promise<void> {
  const [code, [entry]] = await Promise.all([
    fetchClicked(() => import('./DescribeDialog.tsx')),
    session.order({ ask: 'imageEntries', images: [image] }),
  ]);
  if (!code || !entry) return;
  const root = createRoot(document.createElement('div'));
  root.render(<code.DescribeDialog entry={entry} onClose={() => root.unmount()} />);
}

/** Returns a caption's link to the form for what an image does. */
export function describeLink(image: string): NonNullable<Scene['link']> {
  return { text: 'images:describe', act: () => void openForm(image).catch(reportFailure) };
}
