import { STEP_NAMES } from '../../base/link/address.ts';
import { automation } from '../../base/session/automation.ts';
import { linkOf, newId, readTab, writeTab } from './tab.ts';

/** Leaves the clusters as they are and begins new ones; the page offers the way back. */
export async function startAfresh(): Promise<void> {
  await automation.keep().catch(() => undefined);
  const other = readTab()?.visit;
  const visit = newId();
  writeTab({ visit, link: linkOf(window.location), ...(other ? { other } : {}) });
  window.location.reload();
}

/** Goes back to the clusters of another visit; this one is kept as well. */
export async function goBackTo(visit: string): Promise<void> {
  await automation.keep().catch(() => undefined);
  writeTab({ visit, link: '' });
  const url = new URL(window.location.href);
  for (const name of [
    'scenario',
    'seed',
    'lesson',
    'course',
    'exam',
    'paused',
    'pace',
    'panel',
    'select',
    ...STEP_NAMES,
  ])
    url.searchParams.delete(name);
  url.hash = '';
  window.location.assign(url);
}
