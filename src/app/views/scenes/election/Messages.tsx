import { useTranslation } from 'react-i18next';
import type { Ballot, Reply } from '../../../../protocol/failover.ts';
import type { Point } from '../../../base/kit/geometry.ts';
import { between, distance } from '../../../base/kit/geometry.ts';
import { Line, Sign, Text, Travel } from '../../../base/draw/shapes.tsx';
import type { MarkName } from '../../../base/kit/marks.ts';
import type { RingProps } from './MemberRing.tsx';
import type { RingLayout } from './ringLayout.ts';

/** Returns the point at a share of the free way from one member to another, moved sideways. */
type Way = (share: number, aside?: number) => Point;

function wayOf({ places, outer }: RingLayout, from: number, to: number): Way {
  const [start, end] = [places[from]!, places[to]!];
  const length = distance(start, end);
  const [dx, dy] = [(end[0] - start[0]) / length, (end[1] - start[1]) / length];
  // Positive distances are always above the way.
  const side = dx < 0 ? -1 : 1;
  const gap = (outer + 6) / length;
  return (share, aside = 0) => {
    const [x, y] = between(start, end, gap + share * (1 - 2 * gap));
    return [x + dy * side * aside, y - dx * side * aside];
  };
}

const TRAIL = { tone: 'raft 50 canvas', width: 4 };
const FAILURES: Partial<Record<Reply, MarkName>> = { no: 'e-noq', dropped: 'm-lost' };
const ORIGIN: Point = [0, 0];

function Trail({ from, to }: { readonly from: Point; readonly to: Point }) {
  return <path className="trail" pathLength={1} d={`M${from.join()}L${to.join()}`} />;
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
  const isLevel = roomy && Math.abs(start[1] - end[1]) < 1;
  const angle = (Math.atan2(end[1] - start[1], end[0] - start[0]) * 180) / Math.PI;
  const answer = reply === 'yes' ? mark : FAILURES[reply];
  const tone = { yes: 'raft', no: 'fail' }[reply as string] ?? 'ink-2';
  return (
    <>
      <g className={`request ${reply}`}>
        <Trail from={start} to={end} />
        <Travel className="flying passing" from={start} to={end}>
          <Sign name={mark} at={ORIGIN} size={size} />
        </Travel>
        <g className="landed" transform={`translate(${end.join(' ')})`}>
          {reply === 'lost' ? (
            <Sign name="m-lost" at={ORIGIN} size={size * 0.9} />
          ) : (
            <g transform={`rotate(${angle})`}>
              <Line path="M-11 -9L0 0L-11 9" {...TRAIL} />
            </g>
          )}
        </g>
        {isLevel && (
          <Text at={way(0.5, lane + 28)} align="middle" size={22} tone="ink-2">
            {t(`ask.${kind}`)}
          </Text>
        )}
      </g>
      <g className="response">
        {answer && (
          <>
            <Trail from={back} to={home} />
            <Travel className="flying" from={back} to={home}>
              <Sign
                name={answer}
                at={ORIGIN}
                size={size}
                ground={reply === 'yes' ? 'raft 22 canvas' : 'fail 14 canvas'}
              />
            </Travel>
          </>
        )}
        {isLevel && reply !== 'lost' && (
          <Text at={way(0.5, -lane - 30)} align="middle" size={22} tone={tone}>
            {t(reply === 'yes' ? `yes.${kind}` : `reply.${reply}`)}
          </Text>
        )}
      </g>
    </>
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

/** Draws heartbeats from each leader to the followers that it reaches. */
export function Heartbeats({ members, layout }: RingProps) {
  return members.map(({ machine, lead, reaches }, i) => {
    if (lead === i || members[lead]?.role !== 'leader' || !reaches.includes(lead)) return null;
    const way = wayOf(layout, lead, i);

    return (
      <Travel key={machine} className="heartbeat" from={way(0)} to={way(0.5)}>
        <Sign name="m-app" at={ORIGIN} size={layout.labelsBelow ? 34 : 24} />
      </Travel>
    );
  });
}
