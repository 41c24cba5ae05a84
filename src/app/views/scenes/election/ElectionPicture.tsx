import type { CSSProperties } from 'react';
import { useTranslation } from 'react-i18next';
import type { Election, MemberState } from '../../../../protocol/failover.ts';
import { Flashback } from '../stage/Flashback.tsx';
import type { Room } from '../stage/room.ts';
import { TimerArc } from '../stage/TimerArc.tsx';
import { useSteps } from '../stage/useSteps.ts';
import type { ElectionBeat, Timer } from './electionBeats.ts';
import { leaderOf, statesOf } from './electionBeats.ts';
import { tenths } from './electionWords.ts';
import { MemberRing, MemberRingLinks } from './MemberRing.tsx';
import { Heartbeats, MessagesOfBallot } from './Messages.tsx';
import type { RingLayout } from './ringLayout.ts';
import { ringLayout } from './ringLayout.ts';
import { Tally } from './Tally.tsx';
import './election.css';

/** A full circle of a timer, and the rest below which it turns amber, µs. */
const CIRCLE_US = 2e6;
const SOON_US = 0.65e6;

/** The viewer's time for a tick of the timers, and for a request with its response, ms. */
const TICK_MS = 180;
const EXCHANGE_MS = 2000;

/** The space of the tally or the timers: beside the ring, or below it. */
const SIDE = { width: 372, height: 124 };

/** A timer at one step of its beat, µs. */
interface Countdown {
  readonly member: number;
  readonly length: number;
  readonly left: number;
}

function Timers({ timers, beat }: { timers: readonly Countdown[]; beat: ElectionBeat }) {
  const { t } = useTranslation('election');
  const term = Math.max(...beat.members.map((m) => m.term));
  const longest = Math.max(...timers.map((timer) => timer.length));
  return (
    <div className={`stage-card election-side timers ${timers.length > 2 ? 'many' : ''}`}>
      <header>
        <b>{t('timers')}</b>
        <span>{t('term', { term })}</span>
      </header>
      <div className="all">
        {timers.map(({ member, length, left }) => (
          <div key={member} className={`timer ${left < SOON_US ? 'soon' : ''}`}>
            <b>{beat.members[member]!.machine}</b>
            <strong data-id="scene/timer">{t('seconds', { seconds: tenths(left) })}</strong>
            <div className="rest" style={{ width: `${(100 * length) / longest}%` }}>
              <i style={{ scale: `${left / length} 1` }} />
            </div>
          </div>
        ))}
      </div>
      <p className="conclusion">{t(timers.length > 0 ? 'timers.first' : 'timers.none')}</p>
    </div>
  );
}

/** Draws a member's role and its trouble, outside of the ring. */
function RoleLabel({
  member,
  index,
  layout,
}: {
  member: MemberState;
  index: number;
  layout: RingLayout;
}) {
  const { t } = useTranslation('election');
  const { places, centre, outer, labelsBelow } = layout;
  const { x, y } = places[index]!;
  const isBelow = labelsBelow && y >= centre.y - 1;
  const isTop = !isBelow && Math.abs(x - centre.x) < 1 && y < centre.y;
  const side = x < centre.x - 1 ? -1 : 1;
  const words = statesOf(member);
  const inLine = isBelow || isTop;
  const raised = isTop ? outer / 2 : 13 * (words.length - 1);
  const at = isBelow ? { x, y: y + outer + 20 } : { x: x + side * (outer + 8), y: y - raised };
  return (
    <text {...at} className="role" textAnchor={isBelow ? 'middle' : side < 0 ? 'end' : 'start'}>
      {words.map((word, i) => (
        <tspan
          key={word}
          className={`is-${word}`}
          {...(i > 0 && (inLine ? { dx: 10 } : { x: at.x, dy: 26 }))}
        >
          {t(`is.${word}`)}
        </tspan>
      ))}
    </text>
  );
}

interface Props {
  readonly election: Election;
  readonly beat: ElectionBeat;
  readonly room: Room;
}

/** Draws one beat of an election: the members with timers and messages, and the timers or votes. */
export function ElectionPicture({ election, beat, room }: Props) {
  const { t } = useTranslation('election');
  const { quorum, tickUs } = election;
  const { members, ballots } = beat;
  const isVoting = beat.step === 'pre' || beat.step === 'vote';
  const ticks = Math.max(0, ...beat.timers.map((timer) => timer.from - timer.to));
  const step = useSteps(isVoting ? 1 : ticks, isVoting ? EXCHANGE_MS : TICK_MS);
  const countdown = ({ member, length, from, to }: Timer): Countdown => ({
    member,
    length: length * tickUs,
    left: Math.min(from, to + Math.max(0, ticks - step)) * tickUs,
  });
  const timers = beat.timers.map(countdown);
  const box = room.upright
    ? { width: room.width, height: room.height - SIDE.height - 8 }
    : { width: room.width - SIDE.width - 8, height: room.height };
  const first = Math.max(0, leaderOf(election.before));
  const labelled = !room.upright || members.length <= 3;
  const around = labelled ? 'timer and label' : 'timer';
  const layout = ringLayout(members.length, box, { first, around });
  const { places, radius, outer, centre } = layout;
  const isCrowded = members.length > 3 && ballots.length > 1;
  const style = {
    '--step': `${TICK_MS}ms`,
    '--flight': `${EXCHANGE_MS / 2}ms`,
    '--side': `${room.upright ? SIDE.height : SIDE.width}px`,
  } as CSSProperties;
  return (
    <div
      className={`election ${isVoting ? 'voting' : ''} ${isCrowded ? 'crowded' : ''}`}
      style={style}
      data-step={beat.step}
    >
      <svg {...box}>
        {members.length > 2 && (
          <polygon
            className="ground"
            strokeWidth={radius}
            points={places.map((p) => `${p.x},${p.y}`).join(' ')}
          />
        )}
        <MemberRingLinks members={members} layout={layout} thin={!layout.labelsBelow} />
        {members.length === 3 && !isVoting && (
          <text {...centre} className="name">
            etcd
          </text>
        )}
        {timers.map(({ member, left }) => (
          <g key={member} className={`timer ${left < SOON_US ? 'soon' : ''}`}>
            <circle className="backing" cx={places[member]!.x} cy={places[member]!.y} r={outer} />
            <TimerArc
              at={places[member]!}
              radius={radius * 1.22}
              width={radius * 0.19}
              share={left / CIRCLE_US}
            />
          </g>
        ))}
        <MemberRing
          members={members}
          layout={layout}
          quorum={isVoting || ballots.length === 0 ? 0 : quorum}
        />
        {labelled &&
          members.map((m, i) => <RoleLabel key={m.machine} member={m} index={i} layout={layout} />)}
        {isVoting ? (
          ballots.map((b) => <MessagesOfBallot key={b.candidate} ballot={b} layout={layout} />)
        ) : (
          <Heartbeats members={members} layout={layout} />
        )}
      </svg>
      {beat.step === 'heartbeats' && <Flashback text={t('before')} />}
      {ballots.length === 0 ? (
        <Timers timers={timers} beat={beat} />
      ) : (
        <Tally
          ballots={ballots}
          quorum={quorum}
          answered={!isVoting || step > 0}
          compact={room.upright || ballots.length > 1}
        />
      )}
    </div>
  );
}
