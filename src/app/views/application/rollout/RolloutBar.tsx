import { use } from 'react';
import { useTranslation } from 'react-i18next';
import type { AppWorkload } from '../../../../protocol/application.ts';
import { DiagramActivity } from '../diagram/Activity.ts';
import { COUNTS, countsText, totalOf } from './counts.ts';
import { isStuck } from './isStuck.ts';
import './rollout.css';

/** More Pods than this share a segment for each count. */
const SEGMENTS_MAX = 16;

/** The old, new and starting Pods of a rollout, above its workload's card. */
export function RolloutBar({ workload: { key } }: { readonly workload: AppWorkload }) {
  const { t } = useTranslation('rollout');
  const { rollouts, problems } = use(DiagramActivity);
  const rollout = rollouts.find((r) => r.key === key && !r.endedAt);
  const stuck = isStuck(problems, rollout);
  const column = rollout?.columns.at(-1);
  if (!column) return null;
  const isSingle = totalOf(column) <= SEGMENTS_MAX;
  const segments = COUNTS.flatMap((count) => {
    const length = isSingle ? column[count] : Math.min(1, column[count]);
    return Array.from({ length }, (_, i) => ({
      count,
      id: count + i,
      pods: column[count] / length,
    }));
  });
  return (
    <div className={stuck ? 'rollout-bar stuck' : 'rollout-bar'} data-id={`rollout-bar/${key}`}>
      <b>{countsText(column, stuck, t)}</b>
      <div aria-hidden="true">
        {segments.map(({ count, id, pods }) => (
          <i key={id} className={`rollout-${count}`} style={{ flexGrow: pods }} />
        ))}
      </div>
    </div>
  );
}
