import { use } from 'react';
import { useTranslation } from 'react-i18next';
import { DiagramActivity } from '../diagram/Activity.ts';
import type { Thing } from '../diagram/layout/Drawing.ts';
import { freeWidth } from '../diagram/layout/tiles.ts';
import './load.css';

/** The widths of `100%` and of the words below it, each with a gap. */
const FIGURE_W = 38;
const WORDS_W = 48;

/** A Pod's part of its Service's calls, in place of the chip and the mark of its tile. Beside a long text it sits on the tile's edge. */
export function PodShare({ tile }: { readonly tile: Thing }) {
  const { t } = useTranslation('appLoad');
  const percent = use(DiagramActivity).shares[tile.id];
  if (percent === undefined) return null;
  const room = freeWidth(tile);
  return (
    <b
      className={room < FIGURE_W ? 'load-share on-edge' : 'load-share'}
      title={t('share', { percent })}
    >
      {percent}%{room >= WORDS_W && <small>{t('ofCalls')}</small>}
    </b>
  );
}
