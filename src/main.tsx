import './app/page/frame/requestWorker.ts';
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
import { Guard } from './app/base/kit/Guard.tsx';
import { followFocus } from './app/base/kit/followFocus.ts';
import { holdPresses } from './app/base/kit/holdPresses.ts';
import { pageClock } from './app/base/kit/pageClock.ts';
import { followTypeScale } from './app/base/kit/typeScale.ts';
import { isPlainUrl, linkSteps, namesExperiment } from './app/base/link/address.ts';
import { readSettings } from './app/base/link/readSettings.ts';
import { codeInAddress } from './app/base/link/shareAddress.ts';
import { allowTranslation } from './app/base/translation/allowTranslation.ts';
import { App } from './app/page/frame/App.tsx';
import { handInParts } from './app/page/frame/handInParts.ts';
import { installAutomation } from './app/page/frame/installAutomation.ts';
import { startCluster } from './app/page/frame/startCluster.ts';
import { startScreen } from './app/page/frame/startScreen.ts';
import { hasTextFirst, prepareText } from './app/page/frame/textFirst.ts';
import { isStartingOver } from './app/panels/keep/tab.ts';
import { session } from './app/base/session/session.ts';
import { ignoreSavedFiles } from './app/base/stores/editorStore.ts';
import { MIXED } from './scenarios/scenarios.ts';

repairLocale();
// The page adds the view and the selection to its own URL, which does not make that URL a link.
const isPlain = isPlainUrl(window.location) || isStartingOver();
const settings = {
  ...readSettings(window.location.search),
  ...(isPlain && { scenario: MIXED.id }),
};
document.documentElement.dataset['theme'] = settings.theme;
handInParts(settings.embed !== '');
const isExperiment = settings.embed === '' && namesExperiment(window.location);
if (settings.real === '' && !isExperiment) installAutomation(settings, isPlain);
const isLink = linkSteps(window.location).length > 0 || codeInAddress(window.location.hash);
if (settings.embed !== '' || isLink || isExperiment) ignoreSavedFiles();
if (!isExperiment) startScreen(settings);
// The browser does not load a page for another fragment, which can contain another experiment.
if (namesExperiment(window.location))
  window.addEventListener('hashchange', () => window.location.reload());
listenForEscape(window);
followFocus(window);
holdPresses(window);
allowTranslation(window);
followTypeScale();
// Only Korean needs this font. It arrives while the link would be idle, before the engine's download.
if (settings.lang === 'ko') document.fonts.load("1em 'Kubarium Sans'", '가').catch(() => undefined);

/** The first render waits this long at most for the browser's database, ms. */
const HEAD_START_MS = 1500;

/**
 * Starts the cluster, and resolves once the worker boots it. The first render is one long task:
 * answers of the database would wait behind it, and the boot behind them.
 */
function headStart(): Promise<unknown> {
  const patience = new Promise<void>((resolve) => pageClock.after(HEAD_START_MS, resolve));
  return Promise.race([startCluster(settings), session.ordered, patience]);
}

/** Shows the real cluster of `kubarium view`. No simulation starts, and no visit is stored. */
async function renderReal(): Promise<void> {
  const code = import('./app/page/real/startReal.tsx');
  await startI18n(settings.lang);
  await (await code).startReal(createRoot(document.getElementById('root')!), settings.real);
}

/** Shows an experiment, which has a cluster of its own. No visit is stored. */
async function renderExperiment(): Promise<void> {
  const code = import('./app/page/frame/experiment/ExperimentPage.tsx');
  const [{ ExperimentPage }] = await Promise.all([code, startI18n(settings.lang)]);
  createRoot(document.getElementById('root')!).render(
    <Guard what="page">
      <ExperimentPage />
    </Guard>,
  );
}

/** Errors before the first render are shown by the plain words of index.html. */
async function render(): Promise<void> {
  if (settings.embed === '' && hasTextFirst()) {
    await startI18n(settings.lang);
    await prepareText();
    void startCluster(settings);
  } else {
    // A block starts its cluster when it is seen.
    await Promise.all([settings.embed === '' && headStart(), startI18n(settings.lang)]);
  }
  const root = createRoot(document.getElementById('root')!);
  const block =
    settings.embed === '' ? undefined : await import('./app/page/frame/block/prepareBlock.tsx');
  const prepared = block ? await block.prepareBlock(root, settings) : settings;
  if (!prepared) return;
  root.render(
    <Guard what="page">
      <App settings={prepared} />
    </Guard>,
  );
}

// Not awaited: late chunks import this one and would wait for it.
if (isExperiment) void renderExperiment();
else void (settings.real === '' ? render() : renderReal());
