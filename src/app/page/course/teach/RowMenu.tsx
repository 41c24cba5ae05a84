import { Ellipsis } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import type { MenuEntry } from '../../../base/kit/LazyMenu.tsx';
import { LazyMenu } from '../../../base/kit/LazyMenu.tsx';

interface Props {
  readonly id: string;
  readonly title: string;
  readonly entries: () => readonly MenuEntry[];
}

/** The menu of a course, a chapter or an item. */
export function RowMenu({ id, title, entries }: Props) {
  const { t } = useTranslation('teach');
  return (
    <LazyMenu
      name={t('menuOf', { title })}
      dataId={`teach/menu/${id}`}
      className="teach-menu unstyled centring"
      entries={entries}
    >
      <Ellipsis size={16} aria-hidden />
    </LazyMenu>
  );
}
