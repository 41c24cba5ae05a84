import type { ReactNode } from 'react';
import { useIsOpen } from '../../base/item/itemStore.ts';
import { useView } from '../../base/stores/viewStore.ts';
import { TeachButton } from '../course/layout/TeachButton.tsx';
import { PresentMenu } from './menus/PresentMenu.tsx';
import { ShareMenu } from './menus/ShareMenu.tsx';
import { PresentButton } from './presenting.tsx';
import { useBegun } from './useBegun.ts';
import { ThemeButton } from './ThemeButton.tsx';

/** Share, Present, the given menu of languages, and the theme. The course page has Teach for the first two. */
export function PageButtons({ language }: { language: ReactNode }) {
  const begun = useBegun();
  const isCourse = useView((s) => s.inPlace === 'lessons');
  const isFirstView = useView((s) => s.view === 'cluster' && s.inPlace !== 'controlplane');
  // Other slides must not take the place of an exam, or of the lecture that is being given.
  const inExam = useIsOpen('exam');
  const inLecture = useIsOpen('lecture');
  return (
    <>
      {(begun || !isFirstView) && !isCourse && <ShareMenu named />}
      {isCourse ? <TeachButton /> : inExam || inLecture ? <PresentButton /> : <PresentMenu />}
      {language}
      <ThemeButton />
    </>
  );
}
