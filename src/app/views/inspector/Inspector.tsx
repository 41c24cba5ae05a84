import { memo, useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../base/kit/Button.tsx';
import { NARROW, useMedia } from '../../base/kit/useMedia.ts';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { usePlayback } from '../../base/stores/playback.ts';
import { can } from '../../base/stores/permissions.ts';
import { useLateSelection } from '../../base/stores/useLateSelection.ts';
import { select, useView } from '../../base/stores/viewStore.ts';
import './inspector.css';
import { useSelected } from './useSelected.ts';
import { late } from '../../base/kit/late.tsx';

function Loading() {
  const { t } = useTranslation('frame');
  return <p className="inspector-pad dim">{t('loading')}</p>;
}

const load = async () => (await import('./Subject.tsx')).Subject;
const Subject = late(load, Loading);

const Overview = late(async () => (await import('./overview/Overview.tsx')).Overview);

/** A selection that is gone needs its own Close, because the inspector may cover the editor or the map. */
function Empty({ isGone }: { isGone: boolean }) {
  const { t } = useTranslation('frame');
  const isIdle = useView((s) => s.details) && !isGone && can('change');
  const state = isIdle ? 'empty' : 'gone';
  return (
    <div className="inspector-pad inspector-empty">
      <h2 className="heading">{t(`inspector.${state}.title`)}</h2>
      <p className="prose">{t(`inspector.${state}.text`)}</p>
      {!isIdle && <Button onClick={() => select('')}>{t('close')}</Button>}
    </div>
  );
}

/** In a large cluster, the overview replaces a selection that is gone or whose row has not arrived yet. */
function CloseOverview() {
  const { t } = useTranslation('frame');
  const isNarrow = useMedia(NARROW);
  const details = useView((s) => s.details);
  if (details && !isNarrow) return null;
  return (
    <div className="inspector-pad">
      <Button onClick={() => select('')}>{t('close')}</Button>
    </div>
  );
}

const Content = memo(function Content() {
  const selected = useSelected();
  const hasSelection = useLateSelection() !== '';
  const large = useCluster((s) => s.large);
  if (selected) return <Subject selected={selected} />;
  if (!large) return <Empty isGone={hasSelection} />;
  return (
    <>
      {hasSelection && <CloseOverview />}
      <Overview />
    </>
  );
});

/** Renders the selected thing, or hints on where to begin. */
export function Inspector() {
  const { t } = useTranslation('frame');
  // The buttons of the previous selection must not take a click that is meant for the new one.
  const lags = useLateSelection() !== useView((s) => s.selected);
  // A story's subject is likely to be inspected soon.
  const hasStory = usePlayback((p) => p.story !== undefined);
  useEffect(() => {
    if (hasStory) Subject.prefetch();
  }, [hasStory]);
  return (
    <section className="inspector subheadings" aria-label={t('inspector')} inert={lags}>
      <Content />
    </section>
  );
}
