import { memo, useLayoutEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../base/kit/Button.tsx';
import { Mark } from '../../base/kit/Mark.tsx';
import { readEvents } from '../../base/stores/clusterStore.ts';
import { useCan } from '../../base/stores/permissions.ts';
import { recent } from '../../base/stores/recent.ts';
import { keyOfSelection } from '../../base/stores/selectedKey.ts';
import { selectWhenThere } from '../../base/stores/selectWhenThere.ts';
import { readTime } from '../../base/stores/timeStore.ts';
import { useCalm } from '../../base/stores/useCalm.ts';
import { useLateSelection } from '../../base/stores/useLateSelection.ts';
import { select } from '../../base/stores/viewStore.ts';
import { laneOf, laneOfBinary, laneOfHop } from './lanes.ts';
import type { Lane } from './lanes.ts';
import { moveOn } from './moveOn.ts';
import type { MarksProps } from './Strokes.tsx';

/** Events on the track at most: the newest. */
const EVENTS_MAX = 60;

const readLeaders = () => recent.leaders;

/** Marks of one lane that are closer than this are drawn as one, px. */
const APART = 12;

interface Placed {
  readonly x: number | undefined;
  readonly lane: Lane;
}

/** Leaves out each mark that one of `taken` or an earlier one of the list would cover. */
function apart<T extends Placed>(marks: readonly T[], taken: readonly Placed[]): T[] {
  const kept: T[] = [];
  for (const mark of marks) {
    const isNear = (other: Placed) =>
      other.lane === mark.lane && Math.abs(other.x! - mark.x!) < APART;
    if (!taken.some(isNear) && !kept.some(isNear)) kept.push(mark);
  }
  return kept;
}

/** Renders cluster events and leader changes on their lanes. */
export const EventMarks = memo(function EventMarks({ track, hidden }: MarksProps) {
  const { t } = useTranslation('timeline');
  const events = useCalm(readEvents);
  const leading = useCalm(readLeaders);
  const own = keyOfSelection(useLateSelection());
  const showsCauses = useCan('seeCauses');
  const box = useRef<HTMLDivElement>(null);
  const since = readTime().now;
  useLayoutEffect(() => {
    return moveOn(box.current!, track, since);
  }, [track, since]);
  const list = [...events.rows.values()]
    .slice(-2 * EVENTS_MAX)
    .map((e) => ({
      e,
      x: track.place(Date.parse(e.last) * 1000, since),
      lane: laneOfBinary(e.source),
    }))
    .filter(({ x, lane }) => x !== undefined && !hidden.has(lane))
    .slice(-EVENTS_MAX);
  const rank = ({ e }: (typeof list)[number]): number =>
    2 * Number(e.about === own) + Number(e.type === 'Warning');
  const newestFirst = list.toReversed().sort((a, b) => rank(b) - rank(a));
  const leaders = leading
    .map((l) => ({ ...l, x: track.place(l.at, since), lane: laneOf(l.id) }))
    .filter(({ x, lane }) => x !== undefined && !hidden.has(lane));
  const stations = track.spots.map(({ x, hop }) => ({ x, lane: laneOfHop(hop) }));
  const leads = apart(leaders.toReversed(), stations);
  return (
    <div className="moving">
      <div ref={box}>
        {apart(newestFirst, [...stations, ...leads]).map(({ e, x, lane }) => (
          <Button
            key={e.key}
            look="plain"
            className={`event ${e.type} ${e.about === own ? 'own' : ''}`}
            tabIndex={-1}
            style={{ left: x, top: track.laneY(lane) }}
            title={`${e.reason} · ${e.about}${showsCauses ? `\n${e.message}` : ''}`}
            aria-label={`${e.reason}, ${e.about}`}
            onClick={() => selectWhenThere(e.about)}
          />
        ))}
        {leads.map((l) => (
          <Button
            key={`${l.id}${l.at}`}
            look="disc"
            label={t('leads', { id: l.id })}
            className="leads"
            tabIndex={-1}
            style={{ left: l.x, top: track.laneY(l.lane) }}
            onClick={() => select(l.id)}
          >
            <Mark name={l.id.endsWith('/etcd') ? 'e-lead' : 'c-lead'} size={13} />
          </Button>
        ))}
      </div>
    </div>
  );
});
