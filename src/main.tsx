import { createRoot } from 'react-dom/client';
import './app/base/kit/fonts.css';
import './app/base/kit/tokens.css';
import './app/base/kit/reset.css';
import './app/base/kit/base.css';
import './app/base/kit/patterns.css';
import './app/base/kit/controls.css';
import './app/base/kit/forcedColors.css';
import './app/page/frame/app.css';
import './app/page/frame/lowWindow.css';
import { repairLocale } from './app/base/i18n/repairLocale.ts';
import { startI18n } from './app/base/i18n/startI18n.ts';
import { listenForEscape } from './app/base/kit/escapeStack.ts';
import { followFocus } from './app/base/kit/followFocus.ts';
import { holdPresses } from './app/base/kit/holdPresses.ts';
import { followTypeScale } from './app/base/kit/typeScale.ts';
import { linkSteps } from './app/base/link/address.ts';
import { codeInAddress } from './app/base/link/shareAddress.ts';
import { allowTranslation } from './app/base/translation/allowTranslation.ts';
import { App } from './app/page/frame/App.tsx';
import { handInParts } from './app/page/frame/handInParts.ts';
import { installAutomation } from './app/page/frame/installAutomation.ts';
import { startScreen } from './app/page/frame/startScreen.ts';
import { ignoreSavedFiles } from './app/base/stores/editorStore.ts';
import { pageSettings, isPlainVisit } from './app/page/frame/moves/firstItem.ts';
import { openPage } from './app/page/frame/moves/openPage.ts';

repairLocale();
const settings = pageSettings();
// Imports load their texts, so this comes before any of them.
const texts = startI18n(settings.lang);
document.documentElement.dataset['theme'] = settings.theme;
handInParts(settings.embed !== '');
if (settings.real === '') installAutomation(settings, isPlainVisit());
const isLink = linkSteps(window.location).length > 0 || codeInAddress(window.location.hash);
if (settings.embed !== '' || isLink) ignoreSavedFiles();
startScreen(settings);
listenForEscape(window);
followFocus(window);
holdPresses(window);
allowTranslation(window);
followTypeScale();
// Only Korean needs this font. It arrives while the link would be idle, before the engine's download.
if (settings.lang === 'ko') document.fonts.load("1em 'Kubarium Sans'", '가').catch(() => undefined);

/** Errors before the first render are shown by the plain words of index.html. */
async function render(): Promise<void> {
  const root = createRoot(document.getElementById('root')!);
  if (settings.real !== '') {
    // The real cluster of `kubarium view` needs no simulation, and no visit is stored.
    const [{ startReal }] = await Promise.all([import('./app/page/real/startReal.tsx'), texts]);
    return startReal(root, settings.real);
  }
  // A block starts its cluster when it is seen.
  const prepared =
    settings.embed === ''
      ? settings
      : await texts
          .then(() => import('./app/page/frame/block/prepareBlock.tsx'))
          .then(({ prepareBlock }) => prepareBlock(root, settings));
  if (!prepared) return;
  await openPage(prepared, texts);
  root.render(<App />);
}

// Not awaited: late chunks import this one and would wait for it.
void render();
