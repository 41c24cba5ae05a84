import type { ReactNode } from 'react';
import { ShareButton } from '../../panels/share/ShareButton.tsx';
import { useView } from '../../base/stores/viewStore.ts';
import { PresentButton } from './presenting.tsx';
import { TeachButton } from '../course/layout/TeachButton.tsx';
import { useBegun } from './useBegun.ts';
import { ThemeButton } from './ThemeButton.tsx';

/** Share, Present, the given menu of languages, and the theme. The course page has Teach for the first two. */
export function PageButtons({ language }: { language: ReactNode }) {
  const begun = useBegun();
  const isCourse = useView((s) => s.inPlace === 'lessons');
  return (
    <>
      {begun && !isCourse && <ShareButton named />}
      {isCourse ? <TeachButton /> : <PresentButton />}
      {language}
      <ThemeButton />
    </>
  );
}
