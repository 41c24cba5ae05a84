import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Pace } from '../../../../protocol/Pace.ts';
import type { MenuEntry } from '../../../base/kit/LazyMenu.tsx';
import { MenuBody } from '../../../base/kit/MenuBody.tsx';
import type { MenuState } from '../../../base/kit/MenuButton.tsx';
import { computedKey } from '../../../base/kit/translate.ts';
import { choosePace } from '../../../base/session/choosePace.ts';
import type { Reading } from '../../../base/stores/reading.ts';
import {
  chooseReadingSpeed,
  groupHops,
  READING_SPEEDS,
  useReading,
} from '../../../base/stores/reading.ts';
import { useView } from '../../../base/stores/viewStore.ts';
import { MAIN_PACES, OTHER_PACES, paceName } from '../paceName.ts';

/** Returns the menu entries that set how long captions stay. */
function useReadingEntries(): readonly MenuEntry[] {
  const { t } = useTranslation('story');
  const { speed: chosen, grouped } = useReading();
  return [
    ...(Object.keys(READING_SPEEDS) as Reading['speed'][]).map((speed, i) => ({
      id: `reading/${speed}`,
      label: t(`reading.${speed}`),
      heading: i === 0 ? t('reading') : undefined,
      apart: i === 0,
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

/** The four main paces and the current one. More adds the others, and the reading speed. */
export function PaceEntries(state: MenuState) {
  const { t } = useTranslation('frame');
  const { t: text } = useTranslation('menus');
  const current = useView((s) => s.pace);
  const reading = useReadingEntries();
  const [expanded, setExpanded] = useState(false);
  if (expanded && !state.open) setExpanded(false);
  const entryOf = (pace: Pace): MenuEntry => ({
    id: `pace/${pace}`,
    label: paceName(pace, t),
    heading: pace === MAIN_PACES[0] ? t('pace') : undefined,
    hint: text(computedKey(`menus:pace.${pace}`)),
    checked: pace === current,
    act: () => choosePace(pace),
  });
  const entries = (): readonly MenuEntry[] => [
    ...[...new Set([...MAIN_PACES, current])].map(entryOf),
    {
      id: 'pace/more',
      label: text('more'),
      apart: true,
      expanded,
      act: () => setExpanded(!expanded),
    },
    ...(expanded
      ? [...OTHER_PACES.filter((pace) => pace !== current).map(entryOf), ...reading]
      : []),
  ];
  return <MenuBody {...state} entries={entries} />;
}
