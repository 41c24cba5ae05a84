import { ChevronDown } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { computedKey } from '../../base/kit/translate.ts';
import type { MenuEntry } from '../../base/kit/LazyMenu.tsx';
import { LazyMenu } from '../../base/kit/LazyMenu.tsx';
import { PACES } from '../../base/link/readSettings.ts';
import { choosePace } from '../../base/session/choosePace.ts';
import { useView } from '../../base/stores/viewStore.ts';
import { paceName } from './paceName.ts';
import { useReadingEntries } from './ReadingMenu.tsx';

/** Paces that the menu offers and explains. The others are listed only while they are chosen. */
const OFFERED: ReadonlySet<unknown> = new Set(['story', 1, 10, 100]);

/** The pace and the reading speed as one menu. */
export function PaceMenu() {
  const { t } = useTranslation('frame');
  const pace = useView((s) => s.pace);
  const reading = useReadingEntries();
  const entries = (): readonly MenuEntry[] => [
    ...PACES.filter((p) => OFFERED.has(p) || p === pace).map((p, i) => ({
      id: `pace/${p}`,
      label: paceName(p, t),
      heading: i === 0 ? t('pace') : undefined,
      ...(OFFERED.has(p) ? { hint: t(computedKey(`frame:pace.${p}`)) } : {}),
      checked: p === pace,
      act: () => choosePace(p),
    })),
    ...reading.map((entry, i) => (i === 0 ? { ...entry, apart: true } : entry)),
  ];
  return (
    <LazyMenu
      name={`${t('pace')}: ${paceName(pace, t)}`}
      dataId="button/pace"
      className="btn bare"
      entries={entries}
    >
      {paceName(pace, t)}
      <ChevronDown size={14} strokeWidth={1.75} aria-hidden className="ic flip" />
    </LazyMenu>
  );
}
