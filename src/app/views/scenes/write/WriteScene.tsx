import { useTranslation } from 'react-i18next';
import { computedKey } from '../../../base/kit/translate.ts';
import type { Replication } from '../../../../protocol/scenes.ts';
import type { Point } from '../../../base/kit/geometry.ts';
import { between, rectAt } from '../../../base/kit/geometry.ts';
import { Appear, Arrow, At, Box, Line, Plate, Sign, Text } from '../../../base/draw/shapes.tsx';
import { textWidth } from '../../../base/kit/textWidth.ts';
import { Client, IDLE } from '../stage/Client.tsx';
import { isRunning } from '../election/electionBeats.ts';
import { MemberRing, MemberRingLinks } from '../election/MemberRing.tsx';
import { clientName } from '../stage/clientName.ts';
import type { SketchProps } from '../stage/sketchScene.tsx';
import { sketchScene } from '../stage/sketchScene.tsx';
import type { Seat } from './seats.ts';
import { CELL, seatsOf } from './seats.ts';
import type { RaftMessage, WriteBeat } from './writeBeats.ts';
import { SERVERS_MAX, writeBeats } from './writeBeats.ts';
import { WriteTally } from './WriteTally.tsx';

type Props = SketchProps<Replication, WriteBeat>;
type SeatProps = Props & { readonly seat: Seat; readonly member: number };

const GROUND = 'raft 8 canvas';

function Log({ facts, beat, seat: { log, cell, side }, member }: SeatProps) {
  const { t } = useTranslation('write');
  const state = beat.cells[member]!;
  const own = beat.members[member]!;
  const isUp = isRunning(own);
  const isWhole = cell === CELL;
  const x = isWhole ? 85 : 0;
  const hasStepped =
    member === facts.leader && facts.members[member]!.role === 'leader' && own.role !== 'leader';
  const role = own.role === 'leader' ? 'leader' : hasStepped ? 'deposed' : 'follower';
  const label = own.condition === 'up' || (hasStepped && isUp) ? role : own.condition;
  const tone = { leader: 'raft', follower: 'ink-2' }[label as string] ?? 'fail';
  const check = state === 'committed' && isWhole ? 26 : 0;
  return (
    <At at={log}>
      <g opacity={isUp ? 1 : 0.35}>
        {(isWhole ? [0, 42] : []).map((left) => (
          <g key={left}>
            <Box rect={rectAt(left, -26, 37, 52)} round={7} fill="raft 30" />
            <Line path={`M${left + 10} 0l6 6l11 -12`} tone="raft" width={3} />
          </g>
        ))}
        <Box
          rect={rectAt(x, -26, cell, 52)}
          round={8}
          {...(state === 'empty'
            ? { tone: 'line-3', dashed: true }
            : { fill: state === 'committed' ? 'raft' : 'panel', tone: 'raft', width: 3.5 })}
        />
        {state !== 'empty' && (
          <Text
            at={[x + (cell + check) / 2, 0]}
            align="middle"
            max={cell - check - 14}
            tone={state === 'committed' ? 'on-fill' : 'raft'}
          >
            {facts.name}
          </Text>
        )}
        {check > 0 && <Line path={`M${x + 12} 0l7 7l12 -14`} tone="on-fill" width={4} />}
      </g>
      {(isWhole || label !== 'follower') && (
        <Text
          at={[0, side === 'top' ? -46 : 50]}
          tone={tone}
          font={label === 'follower' ? 'sans' : 'bold'}
          max={isWhole ? 220 : cell}
        >
          {t(`is.${label}`)}
        </Text>
      )}
    </At>
  );
}

/** Returns the ends of the line from a client to its API server. */
function wayOf({ side, client, server }: Seat): readonly [Point, Point] {
  const [[x, y], [sx, sy]] = [client!, server!];
  return side === 'top'
    ? [
        [x + 68, y],
        [sx - 74, sy],
      ]
    : [
        [x, y + 32],
        [x, sy - 34],
      ];
}

/** The client of the write, with its request or its answer. */
function Writer({ facts, beat, seat, upright }: SeatProps) {
  const { t } = useTranslation(['write', 'sketch']);
  const { answer, method, name } = facts;
  const [near, far] = wayOf(seat);
  const [x, y] = seat.client!;
  const isTop = seat.side === 'top';
  const message = isTop || !upright ? (answer?.message.replace('etcdserver: ', '') ?? '') : '';
  const isAnswered = beat.client === 'answered' && answer !== undefined;
  const tone = answer && answer.code < 400 ? 'ok' : 'fail';
  const code =
    answer?.code === 201
      ? '201 Created'
      : tone === 'ok'
        ? `${answer?.code} OK`
        : t('error', { code: answer?.code });
  // Labels stand below a client on top, above the others, and grow towards the middle.
  const inward = seat.side === 'right' ? -1 : 1;
  const edge = { align: inward < 0 ? 'end' : 'start', max: 210 } as const;
  const verb = ({ POST: 'create', DELETE: 'delete' } as const)[method] ?? 'change';
  return (
    <>
      {beat.client === 'sends' && (
        <Arrow from={near} to={far} tone="api" share={0.42} mark={isTop ? undefined : 'm-write'} />
      )}
      {beat.client !== 'sends' && !(isAnswered && beat.step === 'answer') && (
        <Line path={`M${near.join()}L${far.join()}`} tone={IDLE} width={5} />
      )}
      {isAnswered && beat.step === 'answer' && <Arrow from={far} to={near} tone={tone} />}
      <Client at={[x, y]}>{clientName(facts.client, t)}</Client>
      {isAnswered ? (
        <Appear when={beat.step === 'answer'}>
          <Plate
            at={[
              x + inward * (textWidth(code, 24) / 2 - 44),
              y + (isTop ? 58 : message === '' ? -58 : -90),
            ]}
            tone={tone}
            size={24}
          >
            {code}
          </Plate>
          <Text
            at={[x - inward * 62, y + (isTop ? 102 : -48)]}
            font="mono"
            size={22}
            tone="fail"
            {...edge}
          >
            {message}
          </Text>
        </Appear>
      ) : (
        <Text
          at={[x - inward * 62, y + (isTop ? 52 : -48)]}
          tone={beat.client === 'sends' ? 'api' : 'wait'}
          {...edge}
        >
          {beat.client === 'sends' ? t(`asks.${verb}`, { name }) : t('waits')}
        </Text>
      )}
    </>
  );
}

/** A member's API server, with its client. */
function Server(props: SeatProps) {
  const { t } = useTranslation('sketch');
  const { facts, beat, seat, member } = props;
  if (!seat.server) return null;
  const { client } = facts.servers[member]!;
  const isAsked = member === facts.asked;
  const isActive = isAsked || facts.servers[member]!.isActive;
  const isLit =
    isActive &&
    (beat.step === 'servers' || (isAsked && (beat.step === 'log' || beat.step === 'answer')));
  const [x, y] = seat.server;
  const [near, far] = wayOf(seat);
  return (
    <>
      <Line
        path={`M${x} ${y}L${seat.member.join()}`}
        tone={isLit ? 'api' : isActive ? IDLE : 'line-2'}
        width={isLit ? 8 : 5}
      />
      <Box
        rect={rectAt(x - 68, y - 27, 136, 54)}
        round={27}
        width={2.5}
        {...(isActive
          ? { fill: isLit ? 'api' : 'api 10', tone: 'api' }
          : { fill: 'canvas', tone: 'line-3', dashed: true })}
      />
      {t('server')
        .split(/(?<=-)/)
        .map((line, i) => (
          <Text
            key={line}
            at={[x, y - 11 + 21 * i]}
            align="middle"
            size={21}
            tone={isLit ? 'on-fill' : isActive ? 'ink-1' : 'ink-3'}
          >
            {line}
          </Text>
        ))}
      {isAsked && <Writer {...props} />}
      {!isAsked && client && beat.step === 'servers' && (
        <>
          <Arrow from={near} to={far} tone="api" />
          <Client at={seat.client!} width={128}>
            {clientName(client, t)}
          </Client>
        </>
      )}
    </>
  );
}

function Message({
  facts,
  upright,
  message,
  seats,
}: Props & { readonly message: RaftMessage; readonly seats: readonly Seat[] }) {
  const { is, share } = message;
  const [from, to] = [0.25, 0.75].map((p) =>
    between(seats[message.from]!.member, seats[message.to]!.member, p),
  ) as [Point, Point];
  const isMany = seats.length > SERVERS_MAX;
  const half = upright ? 44 : 62;
  const entry = isMany ? (
    <Sign name="m-app" at={[0, 0]} size={36} ground={GROUND} />
  ) : (
    <>
      <Box rect={rectAt(-half, -22, 2 * half, 44)} round={8} fill="panel" tone="raft" width={3} />
      {!upright && <Sign name="m-app" at={[-41, 0]} size={24} />}
      <Text at={[upright ? 0 : 13, 0]} align="middle" size={22} tone="raft" max={80}>
        {facts.name}
      </Text>
    </>
  );
  if (is === 'lost') {
    const end = between(from, to, 0.9);
    return (
      <>
        <Line path={`M${from.join()}L${end.join()}`} tone="raft" width={6} />
        <At at={between(from, to, 0.3)}>{entry}</At>
        <Appear>
          <Sign name="m-lost" at={end} size={42} ground="canvas" />
        </Appear>
      </>
    );
  }
  return (
    <>
      <Line path={`M${from.join()}L${to.join()}`} tone={GROUND} width={14} />
      <Arrow {...{ from, to, share }} tone="raft" width={7}>
        {is === 'confirm' || is === 'commit' ? (
          <Sign
            name={is === 'confirm' ? 'm-resp' : 'm-app'}
            at={[0, 0]}
            size={44}
            ground="raft 22 canvas"
          />
        ) : (
          entry
        )}
      </Arrow>
    </>
  );
}

/** Names the messages: outside of the triangle's edges, or upright the first one inside the triangle. */
function Words({ beat, upright, seats }: Props & { readonly seats: readonly Seat[] }) {
  const { t } = useTranslation('write');
  const top = seats.find((s) => s.side === 'top')!;
  const right = Math.max(...seats.map((s) => s.member[0]));
  const named = beat.messages.filter((m) => m.is !== 'lost');
  if (upright) {
    const [first] = seats.length > SERVERS_MAX ? [] : named;
    return (
      first && (
        <Text at={[300, 476]} align="middle" size={22} tone="raft">
          {t(computedKey(`write:message.${first.is}`))}
        </Text>
      )
    );
  }
  return named.map(({ from, to, is }) => {
    const [start, end] = [seats[from]!, seats[to]!];
    const seat = start === top ? end : start;
    const isLevel = start !== top && end !== top;
    if (isLevel ? seats.length > SERVERS_MAX : seat.side !== 'left' && seat.member[0] !== right)
      return null;
    const [x, y] = between(start.member, end.member, 0.5);
    const outward = seat.side === 'left' ? -1 : 1;
    const gap = is === 'confirm' || is === 'commit' ? 48 : 78;
    return (
      <Text
        key={`${from} ${to}`}
        at={isLevel ? [x, y + 46] : [x + outward * gap, y - 18]}
        align={isLevel ? 'middle' : outward < 0 ? 'end' : 'start'}
        tone={is === 'slow' ? 'wait' : 'raft'}
      >
        {t(computedKey(`write:message.${is}`))}
      </Text>
    );
  });
}

/** Draws the members of etcd with their logs and API servers, and the messages of one beat. */
function WritePicture(props: Props) {
  const { facts, beat, upright } = props;
  const seats = seatsOf(facts, upright);
  const places = seats.map((seat) => seat.member);
  const radius = seats.length > 5 ? 40 : seats.length > SERVERS_MAX ? 46 : 56;
  const layout = { places, radius, outer: radius, centre: places[0]!, labelsBelow: true };
  const [x, y] = seats.find((s) => s.side === 'top')!.member;
  const lower = seats
    .filter((s) => s.side !== 'top')
    .map((s) => s.member)
    .sort((a, b) => a[0] - b[0]);
  const each = seats.map((seat, member) => ({ ...props, seat, member }));
  return (
    <>
      <At at={[0, seats.length === 1 ? 160 : 0]}>
        <Line path={`M${[[x, y], ...lower].join('L')}z`} fill={GROUND} />
        <MemberRingLinks members={beat.members} layout={layout} thin={seats.length > SERVERS_MAX} />
        <Text
          at={seats.length === 3 ? [x, y + (upright ? 242 : 196)] : [x + 170, y + 66]}
          align={seats.length === 3 ? 'middle' : 'start'}
          size={38}
          tone="raft"
        >
          etcd
        </Text>
        {each.map((p) => (
          <Server key={p.member} {...p} />
        ))}
        <MemberRing members={beat.members} layout={layout} quorum={facts.quorum} />
        {each.map((p) => (
          <Log key={p.member} {...p} />
        ))}
        {beat.messages.map((message) => (
          <Message key={`${message.from} ${message.to}`} {...props} {...{ message, seats }} />
        ))}
        <Words {...props} seats={seats} />
      </At>
      <WriteTally {...props} />
    </>
  );
}

/** Draws a write to etcd. */
export const WriteScene = sketchScene({
  kind: 'write',
  beatsOf: writeBeats,
  Picture: WritePicture,
  bottom: () => 960,
  lowEdges: { bottom: 802 },
  table: ({ members, cells, confirmed }, t) => [
    (['member', 'log', 'entry', 'confirmed'] as const).map((name) => t(`facts.${name}`)),
    ...members.map(({ machine, condition, role }, i) => [
      machine,
      t(`is.${condition !== 'up' ? condition : role === 'leader' ? role : 'follower'}`),
      t(`cell.${cells[i]!}`),
      t(confirmed.includes(i) ? 'yes' : 'no'),
    ]),
  ],
});
