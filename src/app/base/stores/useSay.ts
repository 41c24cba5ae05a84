import i18next from 'i18next';
import { useCallback } from 'react';
import { useTranslation } from 'react-i18next';
import type { TextKeys } from '../kit/translate.ts';
import { hasText } from '../kit/translate.ts';
import { caption } from '../story/caption.ts';
import type { Hop } from '../story/Hop.ts';
import { readingMs } from '../story/readingMs.ts';
import { symptomOf } from '../story/symptomOf.ts';
import { can, useCan } from './permissions.ts';
import { READING_SPEEDS, useReading } from './reading.ts';

const exists = (key: string): key is TextKeys['story'] => hasText(`story:${key}`);

/** Returns the caption of a hop in the present language, with its signs for bold and code. */
export function useSay(): (h: Hop, grouped?: boolean) => string {
  const { t } = useTranslation('story');
  const showsCauses = useCan('seeCauses');
  return useCallback(
    (h, grouped) => caption(showsCauses ? h : symptomOf(h), { t, exists }, grouped),
    [t, showsCauses],
  );
}

/** Returns the same caption outside of components. */
export function hopSentence(h: Hop, grouped = false): string {
  const shown = can('seeCauses') ? h : symptomOf(h);
  return caption(shown, { t: i18next.getFixedT(null, 'story'), exists }, grouped);
}

/** Returns how long the caption of a hop stays, in the present language and reading speed, ms. */
export function captionMs(h: Hop): number {
  const { speed, grouped } = useReading.getState();
  if (speed === 'none') return 0;
  const text = hopSentence(h, grouped);
  return readingMs(text, READING_SPEEDS[speed], 'message' in h.params);
}
