import { ChevronDown } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { computedKey } from '../../base/kit/translate.ts';
import type { MenuEntry } from '../../base/kit/LazyMenu.tsx';
import { LazyMenu } from '../../base/kit/LazyMenu.tsx';
import { PACES } from '../../base/link/readSettings.ts';
import { choosePace } from '../../base/session/choosePace.ts';
import type { Reading } from '../../base/stores/reading.ts';
import {
  chooseReadingSpeed,
  groupHops,
  READING_SPEEDS,
  useReading,
} from '../../base/stores/reading.ts';
import { useView } from '../../base/stores/viewStore.ts';
import { paceName } from './paceName.ts';

/** Returns the menu entries that set how long captions stay. */
function useReadingEntries(): readonly MenuEntry[] {
  const { t } = useTranslation('story');
  const { speed: chosen, grouped } = useReading();
  return [
    ...(Object.keys(READING_SPEEDS) as Reading['speed'][]).map((speed, i) => ({
      id: `reading/${speed}`,
      label: t(`reading.${speed}`),
      heading: i === 0 ? t('reading') : undefined,
      checked: speed === chosen,
      act: () => chooseReadingSpeed(speed),
    })),
    {
      id: 'reading/grouped',
      label: t('reading.grouped'),
      checked: grouped,
      apart: true,
      act: () => groupHops(!grouped),
    },
  ];
}

/** The pace and the reading speed as one menu. */
export function PaceMenu() {
  const { t } = useTranslation('frame');
  const pace = useView((s) => s.pace);
  const reading = useReadingEntries();
  const entries = (): readonly MenuEntry[] => [
    ...PACES.map((p, i) => ({
      id: `pace/${p}`,
      label: paceName(p, t),
      heading: i === 0 ? t('pace') : undefined,
      hint: t(computedKey(`frame:pace.${p}`)),
      checked: p === pace,
      act: () => choosePace(p),
    })),
    ...reading.map((entry, i) => (i === 0 ? { ...entry, apart: true } : entry)),
  ];
  return (
    <LazyMenu
      name={`${t('pace')}: ${paceName(pace, t)}`}
      title={t(computedKey(`frame:pace.${pace}`))}
      dataId="button/pace"
      className="btn bare"
      entries={entries}
    >
      <span className="pace-word">{t('pace')}:</span> {paceName(pace, t)}
      <ChevronDown size={14} strokeWidth={1.75} aria-hidden className="ic flip" />
    </LazyMenu>
  );
}
