import { storage } from '../../base/kit/storage.ts';
import { NARROW } from '../../base/kit/useMedia.ts';
import { linkOpened } from '../../base/link/linkStore.ts';
import type { Settings } from '../../base/link/readSettings.ts';
import { ScreenHistory } from '../../base/link/ScreenHistory.ts';
import { isScripted, screenOfUrl } from '../../base/link/screenUrl.ts';
import { readSelection } from '../../base/link/selection.ts';
import { navigate } from '../../base/screen/navigate.ts';
import { FIRST_SCREEN, viewFields } from '../../base/screen/screenFields.ts';
import { activateFileNamed } from '../../base/stores/editorStore.ts';
import { selectWhenThere } from '../../base/stores/selectWhenThere.ts';
import { setDockOpen, useView } from '../../base/stores/viewStore.ts';
import { isReload } from '../../panels/keep/tab.ts';
import { DOCK_FOLDED, firstSizes } from './panelSizes.ts';
import { rememberedSizes } from './rememberedSizes.ts';
import { classifyUrl } from '../../base/link/destinations.ts';
import { readReturn } from '../../base/link/returnTo.ts';
import { handedIn } from '../../base/session/handedIn.ts';

const KEY = 'kubarium.details';

/** An embed arranges its panels itself, and Restart loads its URL again. */
const EMBED_FIELDS = ['view', 'details', 'show', 'subject', 'leg', 'select'] as const;
/** The names in a real cluster stay out of the browser's history. */
const REAL_FIELDS = ['view', 'details'] as const;

function remember(details: boolean): void {
  storage.write(KEY, details ? '1' : '0');
}

/** The first release had no switch. Its visitors have stored panel sizes, and keep that layout. */
function rememberedDetails(): boolean {
  const stored = storage.read(KEY);
  if (stored !== null) return stored === '1';
  const details = Object.keys(rememberedSizes.read()).length > 0;
  remember(details);
  return details;
}

/** Opens the view that the URL names, and connects the screen to the browser's history. Called once. */
export function startScreen({ embed, real }: Settings): void {
  const isPage = embed === '';
  const { destination, kind, needsCluster } = classifyUrl(window.location);
  const details = isPage && rememberedDetails();
  // The rest needs the cluster, and follows in `runLink`.
  navigate(viewFields({ ...FIRST_SCREEN, details, ...screenOfUrl(window.location) }));
  setDockOpen(isPage && !window.matchMedia(NARROW).matches && firstSizes().dock > DOCK_FOLDED);
  if (isScripted(window.location) && kind !== 'experiment' && !isReload())
    activateFileNamed('ubuntu.yaml');
  if (isPage) useView.subscribe((now, was) => now.details !== was.details && remember(now.details));
  // The course page is in use before the cluster has started, so Back must work by then.
  const isCourse = isPage && !real && destination === 'course' && !needsCluster;
  if (isCourse) navigate({ panel: 'lessons' });
  readReturn();
  const history = new ScreenHistory({
    addsEntries: isPage && window.top === window,
    fields: real ? REAL_FIELDS : isPage ? undefined : EMBED_FIELDS,
    openEntry: () => handedIn().moveTo(window.location.href, 'history'),
    hidePage: async () => (await import('../lectures/replacePage.ts')).hidePage(),
    closeLecture: async () => (await import('../lectures/lecturePlayer.ts')).leaveLecture(),
    returnToArticle: async () => (await import('../lectures/switchReading.ts')).showAsArticle(),
  });
  if (real || isCourse) history.start();
  else void linkOpened.then(() => history.start());
}

/** Selects what the fragment names, now and whenever the user enters another one. Called once. */
export function linkSelection(): void {
  const follow = (): void => selectWhenThere(readSelection(window.location.hash));
  follow();
  window.addEventListener('hashchange', follow);
}
