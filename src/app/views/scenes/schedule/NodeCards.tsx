import { TRAY_EM, variables } from './Board.ts';
import { FactsTable } from './FactsTable.tsx';
import { Grouped } from './Grouped.tsx';
import type { Measures } from './Requested.tsx';
import type { ShowProps } from './Show.ts';
import { pictureAt } from './Show.ts';
import './schedule.css';
import './pictures.css';
import './grouped.css';
import './nodeCards.css';

/** In a narrower box, three cards do not fit side by side, em. */
const ROW_FROM = 39;

interface Props extends ShowProps, Pick<Measures, 'compared'> {
  readonly width: number;
  /** The size of the type, px. */
  readonly em: number;
  /** There is room only for what decides. */
  readonly isLow: boolean;
}

/** A step as the cards of its nodes alone, for a place where the Pod's manifest is in view. */
export function NodeCards(props: Props) {
  const { width, em, step, isLow } = props;
  const style = { fontSize: em, ...variables({ 'slot-width': `${TRAY_EM.slot}em` }) };
  return (
    <div
      className="sched node-cards"
      style={style}
      data-id="scene/schedule"
      data-low={isLow || undefined}
      data-step={step}
    >
      <FactsTable picture={pictureAt(props)} />
      <Grouped {...props} head={null} isColumn={width < ROW_FROM * em} />
    </div>
  );
}
