import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { late } from '../../base/kit/late.tsx';
import { namespaceOf, useContextOf } from '../../base/stores/contextStore.ts';
import { setLiveSlot } from '../../base/stores/lectureStore.ts';
import { useIsOpen } from '../../base/item/itemStore.ts';
import { setBarSlot } from '../../base/stores/lessonStore.ts';
import { useLive } from '../../base/stores/liveStore.ts';
import { useView } from '../../base/stores/viewStore.ts';
import { LessonBar } from '../lessons/LessonSlot.tsx';
import './bar.css';
import { BackToMyCluster } from './BackToMyCluster.tsx';
import { Brand } from './Brand.tsx';
import { Reached } from './clock/Reached.tsx';
import { ClusterMenu } from './ClusterMenu.tsx';
import { HelpButton } from './help/HelpButton.tsx';
import { LanguageMenu } from '../../base/link/LanguageMenu.tsx';
import { LessonsButton } from './LessonsButton.tsx';
import { PaceMenu } from './menus/PaceMenu.tsx';
import { PageButtons } from './PageButtons.tsx';
import { PastNote } from './PastNote.tsx';
import { SearchButton } from './search/SearchButton.tsx';
import { Transport } from './Transport.tsx';
import { useBegun } from './useBegun.ts';
import { useLookingBack } from '../../panels/share/useReplaying.ts';

const LiveBadge = late(async () => (await import('../../panels/live/LiveBadge.tsx')).LiveBadge);

/** Names the cluster that is shown, or a lesson's chapter, and leads to the course. An exam has no way back. */
function WhichCluster() {
  const past = useLookingBack();
  const live = useLive((s) => s.connection !== 'off');
  const isChoosing = useView((s) => s.inPlace === 'lessons');
  const inLesson = useIsOpen('lesson');
  const back = !useIsOpen('exam') && <BackToMyCluster />;
  const namespace = useContextOf(namespaceOf);
  const withLessons = (first: ReactNode) => (
    <>
      {first}
      <LessonsButton />
    </>
  );
  if (isChoosing) return withLessons(back);
  if (live) return withLessons(<LiveBadge />);
  if (past) return withLessons(<PastNote />);
  if (!inLesson) return withLessons(<ClusterMenu />);
  // Apply goes to this namespace, so another one than the default must be visible.
  return (
    <>
      <LessonBar fallback={withLessons(back)} />
      {namespace !== 'default' && (
        <span className="cut dim" title={`namespace ${namespace}`}>
          namespace {namespace}
        </span>
      )}
    </>
  );
}

/** Is visible only with the focus. It saves the Tab stops of the bar and the editor. */
function SkipToApply() {
  const { t } = useTranslation('frame');
  return (
    <a
      className="skip"
      href="#apply"
      onClick={(e) => {
        e.preventDefault();
        document.querySelector<HTMLElement>('[data-id="button/apply"]')?.focus();
      }}
    >
      {t('skip')}
    </a>
  );
}

/** The cluster, time, and the page's own buttons. */
export function Bar() {
  const hasApply = useView(
    (s) => s.view !== 'traffic' && s.job === 'build' && s.inPlace !== 'lessons',
  );
  const isChoosing = useView((s) => s.inPlace === 'lessons');
  const begun = useBegun();
  const inLecture = useIsOpen('liveUse');
  return (
    <header className="bar">
      {hasApply && <SkipToApply />}
      <div className="bar-start flex-row">
        <Brand name />
        {inLecture ? <div ref={setLiveSlot} /> : <WhichCluster />}
        <span className="grow" />
        {!isChoosing && <PaceMenu />}
      </div>
      {isChoosing ? <span /> : <Transport steps={begun} />}
      <div className="bar-end flex-row">
        {!isChoosing && <Reached />}
        <span className="grow" />
        <div className="icons">
          <SearchButton />
          {isChoosing && <div className="bar-slot" ref={setBarSlot} />}
          <PageButtons language={<LanguageMenu short={false} />} />
          <HelpButton />
        </div>
      </div>
    </header>
  );
}
