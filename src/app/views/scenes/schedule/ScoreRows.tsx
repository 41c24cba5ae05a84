import { Dice3 } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { Causes, causesOf } from './Causes.tsx';
import { decidingLabel } from './LabelPair.tsx';
import type { Picture } from './Picture.ts';
import type { Score, ScoreRow } from './scores.ts';
import { winningReason } from './scores.ts';
import type { NodeProps, Show } from './Show.ts';
import { pictureAt } from './Show.ts';

/** The least heights in a scored node's body, em. `rest` has the cells, the reason and the folded line. */
const HEIGHTS = { rest: 6.2, causes: 1.8, row: 1.55, pair: 3.4 };

const hasCauses = ({ ranked }: Picture): boolean =>
  ranked.some((node) => causesOf(node).length > 0);

/** Returns the height that a node's body needs for the scores of a scene, em. */
export function scoresHeight({ first, second = first, steps }: Show): number {
  const heightOf = (picture: Picture): number =>
    (picture.winner?.score?.rows.length ?? 0) * HEIGHTS.row +
    (hasCauses(picture) ? HEIGHTS.causes : 0) +
    (decidingLabel(picture) ? HEIGHTS.pair : 0);
  return steps.includes('score') ? HEIGHTS.rest + Math.max(heightOf(first), heightOf(second)) : 0;
}

/** A plugin's points on a track that is full at its highest score. With `rival`, the lead is marked. */
function Row({ row, rival }: { row: ScoreRow; rival: string | undefined }) {
  const { t } = useTranslation('schedule');
  const { plugin, topic, weight, points } = row;
  const lead = rival === undefined ? 0 : row.lead;
  const [words, against] = [t(`topic.${topic}`), t('against', { node: rival })];
  const shares = { '--score': `${points / weight}%`, '--lead': `${Math.max(0, lead) / weight}%` };
  return (
    <div className="sched-row" data-plugin={plugin}>
      <p style={shares} title={`${words}: ${plugin}, ${points / weight} × ${weight}`}>
        <b>{points}</b>
        <span className="cut">
          {words}{' '}
          <small className="cut">{plugin.replace('NodeResourcesBalanced', 'Balanced')}</small>
        </span>
      </p>
      {lead !== 0 && (
        <div title={against}>
          {lead > 0 ? <b>+{lead}</b> : `−${-lead}`} <span className="cut">{against}</span>
        </div>
      )}
    </div>
  );
}

/** Why a node wins or loses, its points from the plugins that differ, and the sum of all others. */
export function ScoreRows({ score: { rows, same, reason }, ...p }: NodeProps & { score: Score }) {
  const { t } = useTranslation('schedule');
  const picture = pictureAt(p);
  const isDecided = p.step !== 'score';
  const won = isDecided && p.node === picture.winner;
  const verdict = won
    ? t(`wins.${reason ? winningReason(reason) : 'tie'}`)
    : t(`loses.${reason?.topic ?? 'tie'}`);
  return (
    <div className="sched-scores flex-column" aria-hidden="true">
      <div className="sched-water flex-column">
        {hasCauses(picture) && <Causes node={p.node} />}
        <p className="sched-why">
          {won && !reason && <Dice3 />}
          {isDecided && verdict}
        </p>
        {rows.map((row) => (
          <Row key={row.plugin} row={row} rival={won ? picture.ranked[1]?.name : undefined} />
        ))}
      </div>
      {same > 0 && (
        <p className="sched-same">
          <b>{same}</b> {t('same')}
        </p>
      )}
    </div>
  );
}
