import type { ReactNode } from 'react';
import { ShareButton } from '../../panels/share/ShareButton.tsx';
import { PresentButton } from './presenting.tsx';
import { useBegun } from './useBegun.ts';
import { ThemeButton } from './ThemeButton.tsx';

/** Share, Present, the given menu of languages, and the theme. */
export function PageButtons({ language }: { language: ReactNode }) {
  const begun = useBegun();
  return (
    <>
      {begun && <ShareButton named />}
      <PresentButton />
      {language}
      <ThemeButton />
    </>
  );
}
