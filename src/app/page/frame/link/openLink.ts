import { fetchClicked } from '../../../base/kit/fetchLate.ts';
import {
  encodeParameters,
  hasParameters,
  queryParameters,
  linkSteps,
} from '../../../base/link/address.ts';
import { classifyUrl } from '../../../base/link/destinations.ts';
import { markLinkOpened } from '../../../base/link/linkStore.ts';
import type { Settings } from '../../../base/link/readSettings.ts';
import { automation } from '../../../base/session/automation.ts';
import { director } from '../../../base/stores/Director.ts';
import { useVisit } from '../../../base/stores/visitStore.ts';
import { linkParameters } from '../../../base/screen/screenCodec.ts';
import { currentScreen } from '../../../base/screen/currentScreen.ts';

/** Returns whether the address has only valid settings; the code for links is then not loaded. */
function isPlain(settings: Settings): boolean {
  const read: Record<string, string | number> = {
    ...settings,
    paused: Number(settings.paused),
    nodes: '',
    embed: 'canvas',
    ...linkParameters(currentScreen()),
  };
  const { search, hash } = window.location;
  return (
    !hasParameters(hash) &&
    [...queryParameters(search)].every(([name, value]) => String(read[name]) === value)
  );
}

async function run(resumed: boolean): Promise<void> {
  await (await fetchClicked(() => import('./runLink.ts')))?.runLink(resumed);
}

/** Other steps in the fragment need a new cluster, and the browser does not load the page for them. */
async function onHashChange({ oldURL, newURL }: HashChangeEvent): Promise<void> {
  const [before, now] = [oldURL, newURL].map((url) => encodeParameters(linkSteps(new URL(url))));
  const url = new URL(newURL);
  if (!hasParameters(url.hash) || classifyUrl(url).kind === 'experiment') return;
  if (now === before || now === '') return run(true);
  await automation.keep().catch(() => undefined);
  window.location.reload();
}

/** Carries out a written link on a cluster that was started paused, and follows the address. Called once. */
export async function openLink(settings: Settings, isLinked: boolean): Promise<void> {
  window.addEventListener('hashchange', (event) => void onHashChange(event));
  if (!isLinked) return markLinkOpened();
  const resumed = useVisit.getState().restored > 0;
  if (!isPlain(settings)) await run(resumed);
  if (!resumed && linkSteps(window.location).length > 0 && !settings.paused) director.play();
  markLinkOpened();
}
