import type { CSSProperties, ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { Ballot, MemberState } from '../../../../protocol/failover.ts';
import { MarkAt } from '../stage/MarkAt.tsx';
import type { Point } from '../stage/room.ts';
import type { RingLayout } from './ringLayout.ts';

/** Returns the point at a share of the free way from one member to another, moved sideways. */
type Way = (share: number, aside?: number) => Point;

function wayOf({ places, outer }: RingLayout, from: number, to: number): Way {
  const [a, b] = [places[from]!, places[to]!];
  const length = Math.hypot(b.x - a.x, b.y - a.y);
  const [dx, dy] = [(b.x - a.x) / length, (b.y - a.y) / length];
  // Positive distances are always above the way.
  const side = dx < 0 ? -1 : 1;
  const gap = outer + 6;
  return (share, aside = 0) => {
    const along = gap + share * (length - 2 * gap);
    return { x: a.x + dx * along + dy * side * aside, y: a.y + dy * along - dx * side * aside };
  };
}

interface MovingProps {
  readonly from: Point;
  readonly to: Point;
  readonly className: string;
  readonly children: ReactNode;
}

/** Moves its children, which are drawn at `to`, there from `from`. */
function Moving({ from, to, className, children }: MovingProps) {
  const style = { '--dx': `${from.x - to.x}px`, '--dy': `${from.y - to.y}px` } as CSSProperties;
  return (
    <g className={className} style={style}>
      {children}
    </g>
  );
}

function Trail({ from, to }: { readonly from: Point; readonly to: Point }) {
  return <path className="trail" pathLength={1} d={`M${from.x} ${from.y}L${to.x} ${to.y}`} />;
}

interface ExchangeProps {
  readonly ballot: Ballot;
  readonly voter: number;
  readonly layout: RingLayout;
}

/** Draws one request for a vote and its response, or the place where either was lost. */
function Exchange({ ballot, voter, layout }: ExchangeProps) {
  const { t } = useTranslation('election');
  const { kind, candidate, replies } = ballot;
  const reply = replies[voter]!;
  const way = wayOf(layout, candidate, voter);
  const roomy = layout.labelsBelow;
  const lane = roomy ? layout.radius * 0.48 : reply === 'lost' ? 0 : 7;
  const size = roomy ? layout.radius * 0.62 : 26;
  const mark = kind === 'pre' ? 'm-resp' : 'm-vote';
  const [start, end] = reply === 'lost' ? [way(0), way(0.55)] : [way(0, lane), way(1, lane)];
  const [back, home] = [way(1, -lane), way(reply === 'dropped' ? 0.5 : roomy ? 0.06 : 0.4, -lane)];
  const isLevel = roomy && Math.abs(start.y - end.y) < 1;
  const angle = (Math.atan2(end.y - start.y, end.x - start.x) * 180) / Math.PI;
  return (
    <g data-id={`scene-reply/${candidate}-${voter}`} data-reply={reply}>
      <g className="request">
        <Trail from={start} to={end} />
        <Moving className="flying passing" from={start} to={end}>
          <MarkAt name={mark} at={end} size={size} />
        </Moving>
        <g className="landed">
          {reply === 'lost' ? (
            <MarkAt name="m-lost" at={end} size={size * 0.9} />
          ) : (
            <path
              d="M-11 -9L0 0L-11 9"
              transform={`translate(${end.x} ${end.y}) rotate(${angle})`}
            />
          )}
        </g>
        {isLevel && <text {...way(0.5, lane + 28)}>{t(`ask.${kind}`)}</text>}
      </g>
      <g className={`response ${reply}`}>
        {reply !== 'lost' && reply !== 'ignored' && (
          <>
            <Trail from={back} to={home} />
            <Moving className="flying" from={back} to={home}>
              <circle cx={home.x} cy={home.y} r={size * 0.66} />
              {reply === 'yes' && <MarkAt name={mark} at={home} size={size} />}
              {reply === 'no' && <MarkAt name="e-noq" at={home} size={size} />}
              {reply === 'dropped' && <MarkAt name="m-lost" at={home} size={size * 0.9} />}
            </Moving>
          </>
        )}
        {isLevel && reply !== 'lost' && (
          <text {...way(0.5, -lane - 30)}>
            {t(reply === 'yes' ? `yes.${kind}` : `reply.${reply}`)}
          </text>
        )}
      </g>
    </g>
  );
}

/** Draws all requests and responses of a ballot. */
export function MessagesOfBallot({ ballot, layout }: Omit<ExchangeProps, 'voter'>) {
  return ballot.after.map(
    ({ machine }, i) =>
      i !== ballot.candidate &&
      ballot.replies[i] !== 'none' && (
        <Exchange key={machine} ballot={ballot} voter={i} layout={layout} />
      ),
  );
}

interface HeartbeatsProps {
  readonly members: readonly MemberState[];
  readonly layout: RingLayout;
}

/** Draws heartbeats from each leader to the followers that it reaches. */
export function Heartbeats({ members, layout }: HeartbeatsProps) {
  return members.map(({ machine, lead, reaches }, i) => {
    if (lead === i || members[lead]?.role !== 'leader' || !reaches.includes(lead)) return null;
    const way = wayOf(layout, lead, i);
    const middle = way(0.5);
    return (
      <Moving key={machine} className="heartbeat" from={way(0)} to={middle}>
        <MarkAt name="m-app" at={middle} size={layout.labelsBelow ? 34 : 24} />
      </Moving>
    );
  });
}
