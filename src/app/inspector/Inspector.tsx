import { memo, useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { useCluster } from '../stores/clusterStore.ts';
import { usePlayback } from '../stores/playback.ts';
import { useLateSelection } from '../stores/useLateSelection.ts';
import { useView } from '../stores/viewStore.ts';
import { CourseNotes } from './CourseNotes.tsx';
import './inspector.css';
import { useSelected } from './useSelected.ts';
import { withTexts } from '../i18n/withTexts.ts';
import { late } from '../kit/late.tsx';

function Loading() {
  const { t } = useTranslation('inspector');
  return <p className="inspector-pad dim">{t('loading')}</p>;
}

const load = withTexts(
  ['kinds', 'images', 'usage'],
  async () => (await import('./Subject.tsx')).Subject,
);
const Subject = late(load, Loading);

const Overview = late(
  withTexts(
    ['overview', 'experiments'],
    async () => (await import('./overview/Overview.tsx')).Overview,
  ),
);

const Content = memo(function Content() {
  const { t } = useTranslation('inspector');
  const selected = useSelected();
  const large = useCluster((s) => s.large);
  if (selected) return <Subject selected={selected} />;
  if (large) return <Overview />;
  return (
    <div className="inspector-pad">
      <h2>{t('empty.title')}</h2>
      <p className="prose">{t('empty.text')}</p>
      <CourseNotes />
    </div>
  );
});

/** Renders the selected thing, or hints on where to begin. */
export function Inspector() {
  const { t } = useTranslation('inspector');
  // The buttons of the previous selection must not take a click that is meant for the new one.
  const lags = useLateSelection() !== useView((s) => s.selected);
  // A story's subject is likely to be inspected soon.
  const hasStory = usePlayback((p) => p.story !== undefined);
  useEffect(() => {
    if (hasStory) Subject.prefetch();
  }, [hasStory]);
  return (
    <section className="inspector" aria-label={t('inspector')} inert={lags}>
      <Content />
    </section>
  );
}
