import { ChevronDown } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../base/kit/Button.tsx';
import { LazyMenu } from '../../base/kit/LazyMenu.tsx';
import { menuEntries } from '../../panels/canvas/menuEntries.ts';
import { useLateSelection } from '../../base/stores/useLateSelection.ts';

/** Entries of the map's menu that are buttons here. */
const MAIN = new Set(['fault/stop', 'fault/start', 'pod/delete']);

/** The actions of the map's context menu for the selected thing: the main one, Break it and a menu of the others, after `children`. */
export function Actions({ children }: { children: ReactNode }) {
  const { t } = useTranslation('canvas');
  const selected = useLateSelection();
  const entries = menuEntries(selected, t).filter((e) => !e.id.endsWith('/show'));
  const main = entries.find((e) => MAIN.has(e.id));
  if (!main) return null;
  const buttons = [main, ...entries.filter((e) => e.id === 'fault/break')];
  const others = entries
    .filter((e) => !buttons.includes(e))
    .map((e, i) => (i === 0 ? { ...e, apart: false } : e));
  return (
    <div className="subject-actions flex-wrap">
      {children}
      {buttons.map(({ id, danger, act, label }, i) => (
        <Button
          key={i === 0 ? 'main' : id}
          className={danger ? 'danger' : ''}
          data-id={`action/${id}`}
          onClick={act}
        >
          {label}
        </Button>
      ))}
      {others.length > 0 && (
        <LazyMenu
          name={t('menu.more')}
          dataId="button/actions"
          className="btn bare"
          entries={() => others}
        >
          {t('menu.more')}
          <ChevronDown size={14} aria-hidden />
        </LazyMenu>
      )}
    </div>
  );
}
