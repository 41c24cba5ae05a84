import { useTranslation } from 'react-i18next';
import type { Crossing } from '../../../../../protocol/wholeRequest.ts';
import { Box, Line, Note } from '../../../../base/draw/shapes.tsx';
import type { Point } from '../../../../base/kit/geometry.ts';
import {
  between,
  distance,
  lineThrough,
  middleOf,
  overlaps,
  rectAround,
} from '../../../../base/kit/geometry.ts';
import { Stretch, Tip } from '../parts.tsx';
import type { NetworkLayout } from './networkLayout.ts';
import { wayBetween } from './networkLayout.ts';
import type { NetworkStep } from './networkSteps.ts';
import { responseEnd, wireIndex } from './networkSteps.ts';

export interface LaidCrossing {
  readonly crossing: Crossing;
  readonly layout: NetworkLayout;
}

/** The links between the stations, the tunnel and the name of the wire. */
export function Wiring({ crossing, layout }: LaidCrossing) {
  const { t } = useTranslation('legs');
  const { stations } = crossing;
  const index = wireIndex(crossing);
  const wire = stations[index];
  const ends = stations.flatMap(({ kind }, i) => (kind === 'tunnel' ? i : []));
  const tunnel =
    ends.length > 0 &&
    lineThrough(wayBetween(layout, Math.min(index, ...ends), Math.max(index, ...ends)));
  const [x, y] = middleOf(layout.places[index]?.rect ?? layout.packet);
  const place = layout.isUpright
    ? ({ at: [x + 24, y], max: 140 } as const)
    : ({ at: [x, y + 27], align: 'middle', max: 400 } as const);
  return (
    <>
      {tunnel && <Line path={tunnel} tone="ink-3" width={30} />}
      {tunnel && <Line path={tunnel} tone="paper" width={25} />}
      <Line path={lineThrough(wayBetween(layout, -1, stations.length))} className="rail" />
      {wire?.kind === 'wire' && (
        <Note size={16} {...place}>
          {wire.via ? t('wire.via', { node: wire.via }) : t(tunnel ? 'wire.vxlan' : 'wire')}
        </Note>
      )}
    </>
  );
}

/** An arrowhead on each stretch that has room for one. */
function Tips({
  way,
  layout,
  tone,
}: {
  way: readonly Point[];
  tone: string;
  layout: NetworkLayout;
}) {
  return way.slice(1).map((to, i) => {
    const from = way[i]!;
    const length = distance(from, to);
    const room = rectAround(between(from, to, 0.5), 30);
    if (length < 60 || layout.places.some(({ rect }) => rect && overlaps(rect, room))) return null;
    const turn = (Math.atan2(to[1] - from[1], to[0] - from[0]) * 180) / Math.PI;
    return <Tip key={to.join()} at={between(from, to, 0.5 + 9 / length)} {...{ turn, tone }} />;
  });
}

/** The way that the packet has come, from the station `start` in this beat, and the packet or its response on it. */
export function Trail({
  crossing,
  layout,
  step,
  start,
}: LaidCrossing & { step: NetworkStep; start: number }) {
  const { stations, responseFault } = crossing;
  const { motion } = step;
  const arrives = step.reach === stations.length - 1 && stations.at(-1)?.kind !== 'fault';
  const reach = step.reach + (arrives ? 1 : 0);
  const past = wayBetween(layout, -1, motion === 'out' ? start : reach);
  const way =
    motion === 'out'
      ? wayBetween(layout, start, reach)
      : wayBetween(layout, responseEnd(crossing), reach).toReversed();
  const path = lineThrough(way);
  const wire = wireIndex(crossing);
  const tone = motion !== 'back' ? 'data' : responseFault ? 'fail' : 'ok';
  return (
    <>
      <g className={motion === 'back' ? 'path-past' : undefined}>
        <Stretch path={lineThrough(past)} />
      </g>
      <Tips way={motion === 'back' ? way : past} {...{ layout, tone }} />
      {motion === 'out' && <Stretch path={path} isNew />}
      {step.beat.result && stations[wire]?.packet && (
        <Box rect={layout.places[wire]!.rect!} round={4} fill="data" />
      )}
      {motion === 'back' && (
        <path
          className="path-trail grows"
          style={{ stroke: `var(--${tone})` }}
          d={path}
          pathLength={1}
        />
      )}
      {motion !== 'none' && (
        <g className="path-carried" style={{ offsetPath: `path('${path}')` }}>
          <Box rect={rectAround([0, 0], 24, 22)} round={5} fill={tone} tone="panel" />
        </g>
      )}
    </>
  );
}
