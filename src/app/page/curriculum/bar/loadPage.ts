import { storeUnsaved } from '../../../base/kit/unsaved.ts';
import { linkOpened } from '../../../base/link/linkStore.ts';
import { automation } from '../../../base/session/automation.ts';
import { handedIn } from '../../../base/session/handedIn.ts';
import { useLectureMode } from '../../../base/stores/lectureMode.ts';
import { carryVisitTo } from '../../../panels/keep/tab.ts';

/** Stays false on an experiment's page. */
let hasCluster = false;
void linkOpened.then(() => (hasCluster = true));

/** Returns whether this page can show a lesson or the course page without loading another. */
export function canOpenInPlace(): boolean {
  return handedIn().isBlock || (hasCluster && useLectureMode.getState() === 'off');
}

/** Loads another page of a course with the user's clusters and files. An embed opens a new tab. */
export async function loadPage(url: string): Promise<void> {
  if (handedIn().isBlock) return void window.open(url, '_blank', 'noopener');
  // If storing fails, the browser asks before it leaves.
  await (hasCluster ? automation.keep() : storeUnsaved()).catch(() => undefined);
  carryVisitTo(new URL(url, window.location.href));
  window.location.assign(url);
}
