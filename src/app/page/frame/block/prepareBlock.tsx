import i18next from 'i18next';
import { Play } from 'lucide-react';
import type { Root } from 'react-dom/client';
import { translate } from '../../../base/kit/translate.ts';
import type { Setup } from '../../../views/scenes/Examples.ts';
import { loadSetup } from '../../figures/loadFigure.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { DownloadConsent } from '../../../base/download/DownloadConsent.tsx';
import { Guard } from '../../../base/kit/Guard.tsx';
import { late } from '../../../base/kit/late.tsx';
import { LateNotice } from '../../../base/kit/LateNotice.tsx';
import { Loading } from '../../../base/kit/Loading.tsx';
import { loadTexts } from '../../../base/kit/loadTexts.ts';
import {
  encodeParameters,
  queryParameters,
  STEP_NAMES,
  linkSteps,
} from '../../../base/link/address.ts';
import type { BlockPanel } from '../../../base/link/blockPanels.ts';
import {
  blockPanels,
  embedNames,
  embedsExperiment,
  figureOf,
  isExperimentFigure,
} from '../../../base/link/blockPanels.ts';
import { linkOpened } from '../../../base/link/linkStore.ts';
import type { Settings } from '../../../base/link/readSettings.ts';
import { readSettings } from '../../../base/link/readSettings.ts';
import { director } from '../../../base/stores/Director.ts';
import { usePlayback } from '../../../base/stores/playback.ts';
import { Brand } from '../Brand.tsx';
import { FITS_CONTENT, followHeight, sendHeight } from './blockForm.ts';
import { rememberFragment } from '../../../base/link/wholePage.ts';
import { spareHost } from './spareHost.ts';
import { replaceUrl } from '../../../base/link/writeUrl.ts';
import './block.css';
import './fitsContent.css';

const ExperimentEmbed = late(
  async () => (await import('./ExperimentEmbed.tsx')).ExperimentEmbed,
  Loading,
);

/** As high as `.block-poster` in fitsContent.css, px. */
const POSTER_HEIGHT = 320;

/** Fragments for panels that would be empty in a block without steps. The first match is used. */
const EXAMPLES = [
  ['lesson', 'lesson=template'],
  ['application', 'template=shop&wait=45s'],
  ['path', 'template=service&wait=20s'],
  ['race', 'template=service&wait=20s'],
  ['traffic', 'template=service&wait=20s'],
  ['why', 'template=nginx&wait=10s'],
] as const;

/** Follows the system's theme, which a frame inherits from its host, and messages of the host. */
function followTheme(isFixed: boolean): void {
  const set = (theme: unknown): void => {
    if (theme === 'light' || theme === 'dark') document.documentElement.dataset['theme'] = theme;
  };
  const dark = window.matchMedia('(prefers-color-scheme: dark)');
  if (!isFixed) dark.addEventListener('change', () => set(dark.matches ? 'dark' : 'light'));
  window.addEventListener(
    'message',
    ({ source, data }: MessageEvent<{ kubariumTheme?: unknown } | null>) => {
      if (source === window.parent) set(data?.kubariumTheme);
    },
  );
  window.parent.postMessage({ kubariumListening: true }, '*');
}

/** Replaces the texts that mention Apply because the editor may be absent or in a tab. */
async function adaptTexts(lang: string, panels: readonly BlockPanel[]): Promise<void> {
  const replaced = [
    ['story', 'idle', panels.join() === 'terminal' ? 'idle.terminal' : 'idle'],
    ['timeline', 'empty', 'noStory'],
    ['sequence', 'empty', 'noStory'],
  ] as const;
  await loadTexts(
    lang,
    replaced.map(([namespace]) => namespace),
  );
  for (const [namespace, key, own] of replaced) {
    i18next.addResourceBundle(lang, namespace, { [key]: translate(own, { ns: 'block' }) });
  }
}

/** Calls back whenever the block enters or leaves the viewport of the host page. */
function observeVisibility(onChange: (visible: boolean) => void): void {
  new IntersectionObserver((entries) => onChange(entries.at(-1)!.isIntersecting)).observe(
    document.body,
  );
}

function pauseWhileHidden(): void {
  let resume = false;
  observeVisibility((visible) => {
    if (visible && resume) director.play();
    resume = !visible && usePlayback.getState().playing;
    if (resume) director.pause();
  });
}

/** Replaces the address's cluster, pace and steps by those of a figure. */
function setUpFigure({ scenario, steps }: Setup): void {
  const url = new URL(window.location.href);
  for (const other of [...STEP_NAMES, 'paused', 'lesson', 'course', 'exam'])
    url.searchParams.delete(other);
  url.searchParams.set('scenario', scenario);
  url.searchParams.set('pace', '1');
  url.hash = encodeParameters(steps);
  replaceUrl(url);
}

/** Shows a poster until the block is scrolled into view or clicked. */
function showPoster(root: Root, query: URLSearchParams): Promise<void> {
  return new Promise<void>((start) => {
    if (query.get('start') !== 'click') observeVisibility((visible) => visible && start());
    root.render(
      <main className="block-poster empty-state">
        <Brand name />
        <p>{translate('about', { ns: 'block' })}</p>
        <Button
          look="primary"
          size="large"
          icon={Play}
          data-id="button/start"
          onClick={() => start()}
        >
          {translate('start', { ns: 'block' })}
        </Button>
      </main>,
    );
  });
}

/**
 * Resolves to the block's settings once it may start. No worker runs before. An experiment needs
 * neither the frame nor its cluster, so it is rendered here and has no settings.
 */
export async function prepareBlock(
  root: Root,
  { embed, lang }: Settings,
): Promise<Settings | undefined> {
  spareHost();
  const { location } = window;
  const query = queryParameters(location.search);
  followTheme(query.has('theme'));
  const figure = figureOf(embed);
  if (isExperimentFigure(figure) || embedsExperiment(location)) {
    // The browser loads no page for another fragment, which can contain another experiment.
    window.addEventListener('hashchange', () => window.location.reload());
    if (query.get('start') === 'click') sendHeight(POSTER_HEIGHT);
    await showPoster(root, query);
    root.render(
      <Guard what="page">
        <ExperimentEmbed figure={isExperimentFigure(figure) ? figure : undefined} />
        <DownloadConsent />
        <LateNotice />
      </Guard>,
    );
    return undefined;
  }
  if (figure) setUpFigure(await loadSetup(figure));
  if (figure || FITS_CONTENT) followHeight();
  const panels = blockPanels(embed);
  await adaptTexts(lang, panels);
  const example = EXAMPLES.find(([name]) => embedNames(embed).includes(name))?.[1];
  const isEmpty =
    location.hash === '' &&
    !['lesson', 'course', 'exam'].some((name) => query.has(name)) &&
    linkSteps(location).every((s) => s.name === 'mode');
  if (example && isEmpty) replaceUrl(`#${example}`);
  rememberFragment();
  await showPoster(root, query);
  void linkOpened.then(pauseWhileHidden);
  return readSettings(location.search);
}
