import { createRoot } from 'react-dom/client';
import { fetchClicked } from '../../base/kit/fetchLate.ts';

const load = () => import('./BreakDialog.tsx');

/** Opens the faults of a machine, with those of one component in front. */
export async function openBreaking(machine: string, component: string): Promise<void> {
  const code = await fetchClicked(load);
  if (!code) return;
  const root = createRoot(document.createElement('div'));
  root.render(
    <code.BreakDialog machine={machine} first={component} onClose={() => root.unmount()} />,
  );
}
