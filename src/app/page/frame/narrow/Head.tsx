import { Menu, X } from 'lucide-react';
import type { ReactNode } from 'react';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useEscape } from '../../../base/kit/useEscape.ts';
import { useMedia } from '../../../base/kit/useMedia.ts';
import { setBarSlot } from '../../../base/stores/lessonStore.ts';
import { useIsOpen } from '../../../base/item/itemStore.ts';
import { openPanel } from '../../../base/stores/panelPlaces.ts';
import { panelNamed } from '../../../base/stores/panels.ts';
import { useView } from '../../../base/stores/viewStore.ts';
import { LessonBar } from '../../lessons/LessonSlot.tsx';
import { BackToMyCluster } from '../BackToMyCluster.tsx';
import { Brand } from '../Brand.tsx';
import { Clock } from '../clock/Clock.tsx';
import { ClusterMenu } from '../ClusterMenu.tsx';
import { HelpButton } from '../help/HelpButton.tsx';
import { LanguageMenu } from '../../../base/link/LanguageMenu.tsx';
import { useLessonRoom } from '../lesson/lateLessonLayout.ts';
import { LessonsButton } from '../LessonsButton.tsx';
import { PaceMenu } from '../menus/PaceMenu.tsx';
import { PageButtons } from '../PageButtons.tsx';
import { panelName } from '../panels.ts';
import { PastNote } from '../PastNote.tsx';
import { SearchButton } from '../search/SearchButton.tsx';
import { Transport } from '../Transport.tsx';
import { UndoButton } from '../UndoButton.tsx';
import { useBegun } from '../useBegun.ts';
import { ViewManualLink } from '../ViewManualLink.tsx';

const ICON = { size: 20, strokeWidth: 1.75, 'aria-hidden': true } as const;

/** Windows whose bar has room for Pause before the first command. */
const WIDE_BAR = '(min-width: 601px)';

/** What a wide window has in its bar and its dock. The other panels are part of a view. */
const PLACES = ['lessons', 'terminal', 'history'] as const;

function PanelButtons({ onOpened }: { onOpened: () => void }) {
  const { t, i18n } = useTranslation('frame');
  // The lesson screen has tabs for the others.
  const places = useLessonRoom() ? PLACES.slice(0, 1) : PLACES;
  return (
    <nav aria-label={t('panels')}>
      {places.map((id) => (
        <button
          key={id}
          type="button"
          data-id={`tab/${id}`}
          onClick={() => {
            openPanel(panelNamed(id)!);
            onOpened();
          }}
        >
          {id === 'history' ? t('history') : panelName(id, i18n.language)}
        </button>
      ))}
    </nav>
  );
}

/** Renders what a wide window has in its bar and its dock. `hasTime` means that the bar has Play. */
function ClusterSettings({ hasTime, onClose }: { hasTime: boolean; onClose: () => void }) {
  const details = useView((s) => s.details);
  const inLesson = useIsOpen('lesson');
  return (
    <>
      <PanelButtons onOpened={onClose} />
      <ClusterMenu />
      <PaceMenu />
      {hasTime ? !inLesson && <UndoButton /> : <Transport steps={false} />}
      {inLesson && <Transport hasPlay={false} />}
      {details && <Clock unit="milliseconds" />}
      <div className="icons">
        {hasTime && <SearchButton />}
        <ViewManualLink />
        <PageButtons language={hasTime && <LanguageMenu short={false} />} />
        <HelpButton />
      </div>
    </>
  );
}

/** The course page shows no cluster, so its menu only leads back to one. */
function CourseSettings({ onClose }: { onClose: () => void }) {
  const inExam = useIsOpen('exam');
  useEffect(() => {
    return useView.subscribe((now, was) => {
      if (now.section !== was.section || now.inPlace !== was.inPlace) onClose();
    });
  }, [onClose]);
  return (
    <>
      {inExam ? <LessonsButton /> : <BackToMyCluster />}
      <div className="icons">
        <SearchButton />
        <PageButtons language={<LanguageMenu short={false} />} />
        <HelpButton />
      </div>
    </>
  );
}

function Settings({ children, onClose }: { children: ReactNode; onClose: () => void }) {
  const { t } = useTranslation('frame');
  useEscape(onClose);
  useEffect(() => {
    // Only the page below counts: the menus and dialogs that open from here need this to stay.
    const onPress = ({ target }: Event): void => {
      if ((target as Element).closest('.narrow-head ~ *')) onClose();
    };
    document.addEventListener('pointerdown', onPress, true);
    return () => document.removeEventListener('pointerdown', onPress, true);
  }, [onClose]);
  return (
    <section className="settings" id="settings" aria-label={t('settings')}>
      {children}
    </section>
  );
}

/** The name and the menu. After the first command, the transport replaces Lessons, search and language. */
export function Head() {
  const { t } = useTranslation('frame');
  const [open, setOpen] = useState(false);
  const inLesson = useIsOpen('lesson');
  const hasTime = useBegun() || inLesson;
  const isWide = useMedia(WIDE_BAR);
  const isCourse = useView((s) => s.inPlace === 'lessons');
  const onClose = (): void => setOpen(false);
  return (
    <div className="narrow-head">
      <header className="bar">
        {inLesson && !isCourse ? <LessonBar fallback={<Brand name />} /> : <Brand name />}
        <span className="grow" />
        {isCourse ? (
          <div className="bar-slot" ref={setBarSlot} />
        ) : hasTime ? (
          <Transport steps={!inLesson} />
        ) : (
          <>
            {!open && <LessonsButton />}
            <SearchButton />
            <LanguageMenu short={false} />
            {isWide && !open && <Transport steps={false} />}
          </>
        )}
        <button
          type="button"
          className="btn bare"
          data-id="button/settings"
          aria-label={t('settings')}
          title={t('settings')}
          aria-expanded={open}
          aria-controls={open ? 'settings' : undefined}
          onClick={() => setOpen(!open)}
        >
          {open ? <X {...ICON} /> : <Menu {...ICON} />}
        </button>
      </header>
      {open && (
        <Settings onClose={onClose}>
          {isCourse ? (
            <CourseSettings onClose={onClose} />
          ) : (
            <ClusterSettings hasTime={hasTime} onClose={onClose} />
          )}
        </Settings>
      )}
      {!isCourse && <PastNote />}
    </div>
  );
}
