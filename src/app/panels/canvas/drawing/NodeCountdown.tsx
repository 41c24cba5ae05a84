import { useTranslation } from 'react-i18next';
import type { NodeWait } from '../../../../protocol/rows.ts';
import { wholeSeconds } from '../../../base/kit/clock.ts';
import { type Rect, rectStyle } from '../../../base/kit/geometry.ts';
import { useAtTime } from './MapClock.ts';
import './nodeCountdown.css';

const LINE_H = 14;

interface Props {
  readonly wait: NodeWait;
  /** The node's cells, whose place it takes. Without them, or if they are too low, it lies on the card's edge. */
  readonly cells: Rect | undefined;
}

/** Renders the time until a node is marked NotReady, or until its next Pods are evicted. */
export function NodeCountdown({ wait, cells }: Props) {
  const { t } = useTranslation('canvas');
  const seconds = useAtTime((now) => Math.max(0, Math.ceil((wait.until - now) / 1e6)));
  const box = cells && cells.h >= LINE_H ? cells : undefined;
  const isEviction = wait.what === 'eviction';
  const label = isEviction ? t('until.eviction', { count: wait.count }) : t('until.notReady');
  return (
    <p className={box ? 'node-wait' : 'node-wait on-edge'} style={box && rectStyle(box)}>
      <span role="timer" aria-label={label}>
        <span className="whole">{label}</span>
        <span className="short">{isEviction ? t('until.eviction.short') : label}</span>
        <b>{wholeSeconds(seconds)}</b>
      </span>
    </p>
  );
}
