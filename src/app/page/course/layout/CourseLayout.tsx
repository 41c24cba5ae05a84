import { ChevronDown } from 'lucide-react';
import type { MouseEvent, ReactNode } from 'react';
import { useLayoutEffect, useRef, useState } from 'react';
import { createPortal } from 'react-dom';
import { useTranslation } from 'react-i18next';
import { Button } from '../../../base/kit/Button.tsx';
import { useEscape } from '../../../base/kit/useEscape.ts';
import { NARROW, useMedia } from '../../../base/kit/useMedia.ts';
import { useSize } from '../../../base/kit/useSize.ts';
import { handedIn } from '../../../base/session/handedIn.ts';
import { useBarSlot } from '../../../base/stores/lessonStore.ts';
import { useView } from '../../../base/stores/viewStore.ts';
import { useFileProblems } from '../../curriculum/coursePage.ts';
import { Problems } from '../../curriculum/Problems.tsx';
import { TeachButton } from './TeachButton.tsx';
import './courseLayout.css';

/** The width from which an embedded page, which may be beside other panels, has room for the rail. */
const EMBED_WITH_RAIL = 1040;

/** The rail beside a chapter or a section. In a narrow window, Chapters opens the rail in its place. */
export function CourseLayout({ rail, children }: { rail: ReactNode; children: ReactNode }) {
  const { t } = useTranslation('coursePage');
  const problems = useFileProblems();
  const place = useView(({ section, chapter }) => `${section}/${chapter}`);
  const barSlot = useBarSlot();
  const { isBlock } = handedIn();
  const [root, setRoot] = useState<HTMLElement | null>(null);
  const { width } = useSize(root);
  const isNarrow = useMedia(NARROW) || (isBlock && width < EMBED_WITH_RAIL);
  const [listedAt, setListedAt] = useState<string>();
  if (listedAt !== undefined && listedAt !== place) setListedAt(undefined);
  const showsList = isNarrow && listedAt === place;
  const toggle = useRef<HTMLButtonElement>(null);
  const content = useRef<HTMLDivElement>(null);
  const closeList = (): void => {
    setListedAt(undefined);
    toggle.current?.focus();
  };
  useEscape(showsList && closeList);
  useLayoutEffect(() => {
    content.current?.scrollTo(0, 0);
    // Another page begins at its top, which is also where errors appear.
    // oxlint-disable-next-line react/exhaustive-effect-dependencies
  }, [place, problems]);
  const closeOnChoice = ({ target }: MouseEvent): void => {
    if (showsList && (target as Element).closest('button[aria-current]')) closeList();
  };
  const chaptersButton = isNarrow && (
    <Button
      ref={toggle}
      look="bare"
      className="course-list-button"
      data-id="course/chapters"
      aria-expanded={showsList}
      onClick={() => setListedAt(showsList ? undefined : place)}
    >
      {t('chapters')} <ChevronDown size={16} aria-hidden />
    </Button>
  );
  return (
    <div className={isNarrow ? 'course-layout is-narrow' : 'course-layout'} ref={setRoot}>
      {barSlot && createPortal(chaptersButton, barSlot)}
      {isBlock && (
        <div className="course-top flex-row">
          {chaptersButton}
          <span className="grow" />
          <TeachButton />
        </div>
      )}
      <div className="course-side" hidden={isNarrow && !showsList} onClickCapture={closeOnChoice}>
        {rail}
      </div>
      <div className="course-content" ref={content} hidden={showsList}>
        <Problems problems={problems} />
        {children}
      </div>
    </div>
  );
}
