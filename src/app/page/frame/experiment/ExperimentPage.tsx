import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useCopies } from '../../../base/documents/copyStore.ts';
import { DownloadConsent } from '../../../base/download/DownloadConsent.tsx';
import { CloseButton } from '../../../base/kit/Button.tsx';
import { fetchClicked } from '../../../base/kit/fetchLate.ts';
import { isForField, keyIn } from '../../../base/kit/keys.ts';
import { late } from '../../../base/kit/late.tsx';
import { LateNotice } from '../../../base/kit/LateNotice.tsx';
import { plainTitle } from '../../../base/kit/plainTitle.ts';
import { Sprite } from '../../../base/kit/Sprite.tsx';
import { useEscape } from '../../../base/kit/useEscape.ts';
import { useSize } from '../../../base/kit/useSize.ts';
import { useView } from '../../../base/stores/viewStore.ts';
import type { FinishedRun } from '../../experiments/ExperimentProps.ts';
import { leavePresent } from '../presenting.tsx';
import { SearchOverlay } from '../search/SearchButton.tsx';
import { setSearchOpen, useSearch } from '../search/searchStore.ts';
import { ExperimentBar } from './ExperimentBar.tsx';
import { LinkedExperiment } from './LinkedExperiment.tsx';
import { useCourseItem } from './useCourseItem.tsx';
import type { LoadedExperiment } from './downloadExperiment.ts';
import { usePageTitle } from '../../../base/kit/usePageTitle.ts';
import './experimentPage.css';

/** The presentation is enlarged as far as it keeps this much room, px. */
const STAGE = { width: 1440, height: 810 };

const Share = late(
  async () => (await import('../../recorder/sharing/ExperimentShare.tsx')).ExperimentShare,
);

async function goOn(run: FinishedRun): Promise<void> {
  await (await fetchClicked(() => import('./continueInPage.ts')))?.continueInPage(run);
}

/** The page's other shortcuts control the user's cluster, which is not shown here. */
function onKeyDown(event: KeyboardEvent): void {
  if (keyIn('page', event) !== 'search' || isForField(event)) return;
  event.preventDefault();
  setSearchOpen(!useSearch.getState().isOpen);
}

/** The page of `?experiment=`. It neither starts nor changes the user's own cluster. */
export function ExperimentPage({ loaded }: { loaded: LoadedExperiment | undefined }) {
  const { t } = useTranslation('frame');
  const [entry, setEntry] = useState(
    loaded && 'value' in loaded.read ? loaded.read.value : undefined,
  );
  const [isSharing, setSharing] = useState(false);
  // The linked experiment is looked up again if it now has another ID.
  const moves = useCopies((s) => s.moves);
  const [firstMoves] = useState(moves);
  const isPresenting = useView((s) => s.presenting);
  const { width, height } = useSize(isPresenting ? document.body : null);
  const zoom = Math.max(1, Math.min(width / STAGE.width, height / STAGE.height));
  const courseItem = useCourseItem(entry, isPresenting);
  const title = entry && plainTitle(entry.experiment.question);
  useEscape(isPresenting && leavePresent, 'presentation');
  usePageTitle(title);
  useEffect(() => {
    window.addEventListener('keydown', onKeyDown);
    // Without these syllables, the system's own font is used.
    import('../../../base/kit/hangul.css').catch(() => undefined);
    return () => window.removeEventListener('keydown', onKeyDown);
  }, []);
  return (
    <>
      <Sprite />
      <div className="experiment-page">
        {!isPresenting && <ExperimentBar name={entry?.name} onShare={() => setSharing(true)} />}
        <main style={isPresenting ? { zoom } : undefined}>
          <LinkedExperiment
            key={moves}
            prepared={moves === firstMoves ? loaded : undefined}
            {...courseItem}
            layout={isPresenting ? 'slide' : 'page'}
            onOpen={setEntry}
            onContinue={goOn}
          />
          {isPresenting && (
            <CloseButton
              className="experiment-leave"
              label={t('presentLeave')}
              data-id="button/leave"
              onClick={leavePresent}
            />
          )}
        </main>
      </div>
      {isSharing && entry && <Share entry={entry} onClose={() => setSharing(false)} />}
      <SearchOverlay />
      <DownloadConsent />
      <LateNotice />
    </>
  );
}
