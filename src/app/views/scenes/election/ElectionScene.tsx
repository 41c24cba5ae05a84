import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { computedKey } from '../../../base/kit/translate.ts';
import type { Election, MemberState } from '../../../../protocol/failover.ts';
import { TimerArc } from '../../../base/draw/TimerArc.tsx';
import type { Point, Rect } from '../../../base/kit/geometry.ts';
import { rectAt } from '../../../base/kit/geometry.ts';
import { At, Box, Disc, Line, Text } from '../../../base/draw/shapes.tsx';
import { textWidth } from '../../../base/kit/textWidth.ts';
import type { SceneProps } from '../../../base/picture/SceneFacts.ts';
import { SideCard } from './SideCard.tsx';
import { TOP_OF_THREE } from './ringLayout.ts';
import { Flashback } from '../stage/Flashback.tsx';
import { type StageBox, Stage } from '../stage/Stage.tsx';
import { useSteps } from '../stage/useSteps.ts';
import type { ElectionBeat, Timer } from './electionBeats.ts';
import { electionBeats, leaderOf, statesOf } from './electionBeats.ts';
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
const SIDE = { width: 372, height: 124, most: 470 };

const GROUND = 'raft 7 canvas';

/** A timer at one step of its beat, µs. */
interface Countdown {
  readonly member: number;
  readonly length: number;
  readonly left: number;
}

/** Returns the colours of a timer's bar and of its digits. */
function tonesOf(left: number): readonly [fill: string, text: string] {
  return left < SOON_US ? ['wait-fill', 'wait'] : ['raft', 'raft'];
}

function Timers({
  timers,
  beat,
  rect,
}: {
  timers: readonly Countdown[];
  beat: ElectionBeat;
  rect: Rect;
}) {
  const { t } = useTranslation('election');
  const term = Math.max(...beat.members.map((m) => m.term));
  const longest = Math.max(...timers.map((timer) => timer.length));
  const isStrip = rect.w > rect.h;
  const text = t(timers.length > 0 ? 'timers.first' : 'timers.none');
  const gap = timers.length > 2 ? 12 : 36;
  // A strip has a column for each timer, and a card a row.
  const pitch = isStrip
    ? (rect.w - 48 + gap) / timers.length
    : Math.min(110, (rect.h - 160) / timers.length);
  const width = isStrip ? pitch - gap : rect.w - 48;
  const isStacked = isStrip && timers.length > 2;
  const size = isStacked ? 22 : Math.max(22, Math.min(isStrip ? 34 : 44, pitch * 0.42));
  const bar = isStrip ? 12 : pitch * 0.2;
  return (
    <SideCard
      {...{ rect, term }}
      title={t('timers')}
      conclusion={isStrip && timers.length > 0 ? undefined : { text }}
    >
      {timers.map(({ member, length, left }, n) => {
        const [fill, tone] = tonesOf(left);
        const track = rectAt(0, size * 0.62, (width * length) / longest, bar);
        return (
          <At key={member} at={isStrip ? [n * pitch, 80] : [0, 70 + (n + 0.4) * pitch]}>
            <Text
              at={[0, isStacked ? -26 : 0]}
              size={Math.min(28, size)}
              max={isStacked ? width : width / 2}
            >
              {beat.members[member]!.machine}
            </Text>
            <Text
              at={[isStacked ? 0 : width, 0]}
              align={isStacked ? 'start' : 'end'}
              {...{ size, tone }}
            >
              {t('seconds', { seconds: tenths(left) })}
            </Text>
            <Box rect={track} round={bar / 3} fill="line-1" />
            <g className="rest" style={{ scale: `${left / length} 1` }}>
              <Box rect={track} round={bar / 3} fill={fill} />
            </g>
          </At>
        );
      })}
    </SideCard>
  );
}

const STATE_TONES: Readonly<Record<string, string>> = {
  follower: 'ink-1',
  learner: 'ink-1',
  leader: 'raft',
  candidate: 'raft',
  preCandidate: 'raft',
  unstarted: 'wait',
};

/** Draws a member's role and its trouble, outside of the ring. */
function RoleLabel({
  member,
  at: [x, y],
  layout,
}: {
  member: MemberState;
  at: Point;
  layout: RingLayout;
}) {
  const { t } = useTranslation('election');
  const { centre, outer, labelsBelow } = layout;
  const isBelow = labelsBelow && y >= centre[1] - 1;
  const side = x < centre[0] - 1 ? -1 : 1;
  const states = statesOf(member);
  const words = states.map((state) => t(computedKey(`election:is.${state}`)));
  const raised = Math.abs(x - centre[0]) < 1 && y < centre[1] ? outer / 2 : 13 * (words.length - 1);
  // Below a member, the words stand side by side.
  const middleAt = (n: number): number =>
    words.length === 1 ? 0 : (n - 0.5) * (textWidth(words[1 - n]!, 22) + 10);
  return states.map((state, n) => (
    <Text
      key={state}
      at={
        isBelow ? [x + middleAt(n), y + outer + 20] : [x + side * (outer + 8), y - raised + 26 * n]
      }
      align={isBelow ? 'middle' : side < 0 ? 'end' : 'start'}
      size={22}
      tone={STATE_TONES[state] ?? 'fail'}
    >
      {words[n]!}
    </Text>
  ));
}

interface Props {
  readonly election: Election;
  readonly beat: ElectionBeat;
  readonly room: StageBox;
}

/** Draws one beat of an election: the members with timers and messages, and the timers or votes. */
function ElectionPicture({ election, beat, room }: Props) {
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
  const first = members.length === 3 ? TOP_OF_THREE : Math.max(0, leaderOf(election.before));
  const height = Math.min(room.height - 2, SIDE.most);
  const side = room.upright
    ? rectAt(1, box.height + 7, room.width - 2, SIDE.height)
    : rectAt(box.width + 7, (room.height - height) / 2, SIDE.width, height);
  const labelled = !room.upright || members.length <= 3;
  const around = labelled ? 'timer and label' : 'timer';
  const layout = ringLayout(members.length, box, { first, around });
  const { places, radius, outer, centre } = layout;
  const isCrowded = members.length > 3 && ballots.length > 1;
  const style = { '--step': `${TICK_MS}ms`, '--flight': `${EXCHANGE_MS / 2}ms` };
  return (
    <svg
      className={isCrowded ? 'election crowded' : 'election'}
      style={style}
      width={room.width}
      height={room.height}
    >
      {members.length > 2 && (
        <Line path={`M${places.join('L')}z`} fill={GROUND} tone={GROUND} width={radius} />
      )}
      <g opacity={isVoting && !layout.labelsBelow ? 0.15 : 1}>
        <MemberRingLinks members={members} layout={layout} thin={!layout.labelsBelow} />
      </g>
      {members.length === 3 && !isVoting && (
        <Text at={centre} align="middle" size={34} tone="raft">
          etcd
        </Text>
      )}
      {timers.map(({ member, left }) => (
        <At key={member} at={places[member]!}>
          <Disc at={[0, 0]} radius={outer} fill="canvas" />
          <TimerArc
            at={[0, 0]}
            radius={radius * 1.22}
            width={radius * 0.19}
            tone={tonesOf(left)[0]}
            share={left / CIRCLE_US}
          />
        </At>
      ))}
      <MemberRing
        members={members}
        layout={layout}
        quorum={isVoting || ballots.length === 0 ? 0 : quorum}
      />
      {labelled &&
        members.map((m, i) => (
          <RoleLabel key={m.machine} member={m} at={places[i]!} layout={layout} />
        ))}
      {isVoting ? (
        ballots.map((b) => <MessagesOfBallot key={b.candidate} ballot={b} layout={layout} />)
      ) : (
        <Heartbeats members={members} layout={layout} />
      )}
      {beat.step === 'heartbeats' && <Flashback at={[0, 20]} text={t('before')} />}
      {ballots.length === 0 ? (
        <Timers timers={timers} beat={beat} rect={side} />
      ) : (
        <Tally {...{ ballots, quorum }} answered={!isVoting || step > 0} rect={side} />
      )}
    </svg>
  );
}

function useFacts(election: Election, { members, timers, ballots }: ElectionBeat): string[][] {
  const { t } = useTranslation('election');
  const rows = members.map((m, i) => {
    const timer = timers.find(({ member }) => member === i);
    const votes = ballots.map(
      (b) => `${members[b.candidate]!.machine}: ${t(`reply.${b.replies[i]!}`)}`,
    );
    return [
      m.machine,
      statesOf(m)
        .map((state) => t(computedKey(`election:is.${state}`)))
        .join(', '),
      timer ? t('seconds', { seconds: tenths(timer.to * election.tickUs) }) : '',
      votes.join(', '),
    ];
  });
  return [
    (['member', 'role', 'timer', 'vote'] as const).map((name) => t(`facts.${name}`)),
    ...rows,
  ];
}

/** Draws an election. */
export function ElectionScene({ facts: election, beat }: SceneProps<Election>) {
  const { t } = useTranslation('election');
  const shown = useMemo(() => electionBeats(election), [election])[beat]!;
  return (
    <Stage label={t('label')} facts={useFacts(election, shown)}>
      {(room) => <ElectionPicture key={beat} election={election} beat={shown} room={room} />}
    </Stage>
  );
}
