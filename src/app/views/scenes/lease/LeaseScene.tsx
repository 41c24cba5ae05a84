import { use, useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { computedKey } from '../../../base/kit/translate.ts';
import type { Takeover, WaitingPod } from '../../../../protocol/failover.ts';
import { TimerArc } from '../../../base/draw/TimerArc.tsx';
import { wrapText } from '../../../base/draw/fitText.ts';
import type { Point } from '../../../base/kit/geometry.ts';
import { between, distance, middleOf, rectAround, rectAt } from '../../../base/kit/geometry.ts';
import type { Painted } from '../../../base/draw/shapes.tsx';
import { LeastType } from '../../../base/draw/LeastType.ts';
import {
  Appear,
  Arrow,
  At,
  Box,
  Chip,
  Disc,
  Line,
  Note,
  Sign,
  Text,
  Travel,
} from '../../../base/draw/shapes.tsx';
import { textWidth } from '../../../base/kit/textWidth.ts';
import { PodShape } from '../../../base/draw/thingShapes.tsx';
import { PENDING } from '../../../base/draw/things.ts';
import { podMark } from '../../../base/graph/podMark.ts';
import type { SceneProps } from '../../../base/picture/SceneFacts.ts';
import { ServerBox } from '../stage/Client.tsx';
import { workloadNamed } from '../../../base/stores/workloads.ts';
import { Flashback } from '../stage/Flashback.tsx';
import { type StageBox, Stage } from '../stage/Stage.tsx';
import { useSteps } from '../stage/useSteps.ts';
import type { Contender, LeaseBeat, LeaseMoment } from './leaseBeats.ts';
import { leaseBeats, leaseMoment } from './leaseBeats.ts';
import './lease.css';

/** The viewer's time for a step, ms, and the number of steps in which a beat plays. */
const STEP_MS = 250;
const STEPS = { renewed: 12, silence: 16, released: 6, expired: 10, taken: 0 };

/** The widths of a process's column from which its card has its full name, and any words. */
const ROOMY_FROM = 320;
const TIGHT_FROM = 136;

/** Heights: the wires, a process's card, the row of Pods, and the most that the Lease takes. */
const HEIGHTS = { wire: 68, card: 96, pods: 56, lease: 290 };

const KEY_TONES = { fresh: 'ok', late: 'wait', expired: 'fail', free: 'ink-3' };

/** The key around the origin, in a ring that drains until the Lease expires. */
function Key({ moment: { left, state }, durationUs }: { moment: LeaseMoment; durationUs: number }) {
  const { t } = useTranslation('lease');
  const tone = KEY_TONES[state];
  // The mark of a leader is drawn in the token `ok`.
  const tint = state === 'fresh' ? undefined : { '--ok': `var(--${tone})` };
  return (
    <g style={tint}>
      <Disc at={[0, 0]} radius={72} fill="panel" />
      <TimerArc
        at={[0, 0]}
        radius={72}
        width={15}
        tone={state === 'late' ? 'wait-fill' : 'ok'}
        share={left / durationUs}
      />
      <Sign name="c-lead" at={[0, -22]} size={66} />
      <Text at={[0, 28]} align="middle" size={34} tone={tone} max={110} whole>
        {state === 'free' ? t('free') : t('seconds', { seconds: Math.ceil(left / 1e6) })}
      </Text>
    </g>
  );
}

const CARDS: Partial<Record<Contender['role'], Painted>> = {
  leader: { fill: 'ok 10', tone: 'ok', width: 4 },
  standby: { fill: 'panel', tone: 'line-3' },
  silent: { fill: 'panel', tone: 'line-3' },
};

/** A process below its wire, which begins at the origin. */
function Process({
  contender,
  lease,
  column,
}: {
  contender: Contender;
  lease: string;
  column: number;
}) {
  const { t } = useTranslation('lease');
  const { role, says, times, machine } = contender;
  const [isRoomy, hasWords] = [column >= ROOMY_FROM, column >= TIGHT_FROM];
  const card = rectAround(
    [0, HEIGHTS.wire + HEIGHTS.card / 2],
    Math.min(column - 10, 340),
    HEIGHTS.card - 4,
  );
  const mark = role === 'leader' ? 'c-lead' : CARDS[role] ? 'c-stand' : 'c-down';
  const tone = { leader: 'ok', standby: 'ink-3', silent: 'wait' }[role as string] ?? 'fail';
  const isConnected = role === 'leader' || role === 'standby';
  const lines = isRoomy
    ? [t(computedKey(`lease:on.${lease}`), { machine }), t(`is.${role}`)]
    : hasWords
      ? [machine, t(computedKey(`lease:process.${lease}`)), t(`is.${role}`)]
      : ['', machine];
  const said = [
    says && (hasWords || says === 'take') && t(`says.${says}`),
    times > 1 && `×${times}`,
  ]
    .filter(Boolean)
    .join(' ');
  const [, middle] = middleOf(card);
  const type = Math.max(22, use(LeastType));
  return (
    <>
      <Line
        path={`M0 3V${HEIGHTS.wire}`}
        {...(isConnected
          ? { tone: 'api', width: role === 'leader' ? 7 : 4 }
          : { tone: 'line-2', width: 3, dashed: true })}
      />
      {says && (
        <>
          <Travel key={times} from={[0, 57]} to={[0, 17]}>
            <Sign name={says === 'look' ? 'm-read' : 'm-write'} at={[0, 0]} size={26} />
          </Travel>
          {!isRoomy && said !== '' && (
            <Box
              rect={rectAround([0, 47], textWidth(said, type) + 4, 26)}
              round={0}
              fill="canvas"
            />
          )}
          <Text
            at={isRoomy ? [22, 35] : [0, 47]}
            align={isRoomy ? 'start' : 'middle'}
            size={22}
            font={says === 'look' ? 'sans' : 'bold'}
            tone="api"
          >
            {said}
          </Text>
        </>
      )}
      <Box rect={card} round={14} {...(CARDS[role] ?? { tone: 'fail', dashed: true })} />
      {lines.length === 2 && (
        <Sign
          name={mark}
          at={isRoomy ? [card.x + 38, middle] : [0, middle - 16]}
          size={isRoomy ? 40 : 32}
        />
      )}
      {[...lines.entries()].map(([n, line]) => (
        <Text
          key={n}
          at={[
            isRoomy ? card.x + 72 : 0,
            middle + (n - (lines.length - 1) / 2) * (hasWords ? 28 : 44),
          ]}
          align={isRoomy ? 'start' : 'middle'}
          size={n === 0 ? 24 : 22}
          tone={n === 0 || !hasWords ? 'ink-1' : tone}
          max={card.w - (isRoomy ? 80 : 8)}
          whole
        >
          {line}
        </Text>
      ))}
    </>
  );
}

/** The Pods that wait for a scheduler, in a row around the origin. */
function Pods({ pods, taken, max }: { pods: readonly WaitingPod[]; taken: boolean; max: number }) {
  const { t } = useTranslation('lease');
  const isDone = taken && pods.every((pod) => pod.placed);
  const title = t(isDone ? 'pods.placed' : 'pods.waiting');
  const shown = pods.slice(0, max);
  const pitch = 88;
  const left = (textWidth(title, 22) - shown.length * pitch) / 2;
  return (
    <>
      <Text at={[left - 10, 0]} align="end" size={22} tone={isDone ? 'api' : 'wait'}>
        {title}
      </Text>
      {shown.map(({ uid, namespace, name, workload, placed }, n) => {
        const condition =
          taken && placed ? ({ class: 'progress', status: 'ContainerCreating' } as const) : PENDING;
        const x = left + n * pitch;
        return (
          <PodShape
            key={uid}
            pod={{ namespace, name, workload, condition }}
            rect={rectAt(x, -21, pitch - 8, 42)}
            size={22}
          >
            <Chip at={[x + 22, 0]} of={workloadNamed(namespace, workload)} size={30} />
            <Sign name={podMark(condition)} at={[x + 59, 0]} size={24} />
          </PodShape>
        );
      })}
      {pods.length > max && (
        <Text at={[left + max * pitch, 0]} size={22}>{`+${pods.length - max}`}</Text>
      )}
    </>
  );
}

interface Props {
  readonly takeover: Takeover;
  readonly beat: LeaseBeat;
  readonly room: StageBox;
}

/** The Lease in the API server: a slot for each process, and the key in that of its holder. */
function Lease({
  takeover,
  beat,
  room,
  moment,
  height,
}: Props & { moment: LeaseMoment; height: number }) {
  const { t } = useTranslation('lease');
  const { lease, machines, from, to, durationUs } = takeover;
  const column = room.width / machines.length;
  const radius = Math.min(column >= ROOMY_FROM ? 75 : 59, (height - 60) / 2);
  const y = (height + 44) / 2;
  const slotAt = (n: number): Point => [
    Math.min(Math.max((n + 0.5) * column, radius + 8), room.width - radius - 8),
    y,
  ];
  const title = `${room.upright ? 'Lease' : t('stored')}: `;
  const age = Math.floor(moment.age / 1e6);
  const clear = (radius * 1.2) / distance(slotAt(from), slotAt(to));
  const isMoved = beat.step === 'taken' && from !== to;
  const words = wrapText(t('key.none'), 22, 60);
  return (
    <>
      <ServerBox rect={rectAt(1, 1, room.width - 2, height)} />
      <Text at={[20, 30]} size={22} tone="api">
        {title}
      </Text>
      <Note at={[20 + textWidth(title, 22), 30]} size={22}>
        {t(room.upright ? 'key.short' : computedKey(`lease:key.${lease}`))}
      </Note>
      {beat.step === 'renewed' ? (
        <Flashback at={[room.width - 20, 30]} atEnd text={t('before')} />
      ) : (
        <Text at={[room.width - 20, 30]} align="end" size={22} tone={KEY_TONES[moment.state]}>
          {t(moment.state === 'free' ? 'age.free' : age === 0 ? 'age.now' : 'age', {
            seconds: age,
          })}
        </Text>
      )}
      {machines.map(
        (machine, n) =>
          n !== moment.holder && (
            <At key={machine} at={slotAt(n)}>
              <Disc
                at={[0, 0]}
                radius={Math.min(radius * 0.7, column * 0.3)}
                tone="line-3"
                dashed
              />
              {column >= TIGHT_FROM &&
                words.map((word, line) => (
                  <Note
                    key={word}
                    at={[0, (line - (words.length - 1) / 2) * 24]}
                    align="middle"
                    size={22}
                  >
                    {word}
                  </Note>
                ))}
            </At>
          ),
      )}
      {isMoved && column >= TIGHT_FROM && clear < 0.5 && (
        <Appear>
          <Arrow
            from={between(slotAt(from), slotAt(to), clear)}
            to={between(slotAt(to), slotAt(from), clear)}
            tone="ok"
            width={5}
          />
        </Appear>
      )}
      <Travel
        className="lease-key"
        from={slotAt(isMoved ? from : moment.holder)}
        to={slotAt(moment.holder)}
      >
        <g transform={`scale(${radius / 80})`}>
          <Key moment={moment} durationUs={durationUs} />
        </g>
      </Travel>
    </>
  );
}

/** Draws one beat of a takeover: the key with its ring, and the requests of the processes. */
function LeasePicture(props: Props) {
  const { takeover, beat, room } = props;
  const steps = STEPS[beat.step];
  const step = useSteps(steps, STEP_MS);
  const now = step === steps ? beat.until : beat.from + ((beat.until - beat.from) * step) / steps;
  const moment = leaseMoment(takeover, beat, now);
  const column = room.width / takeover.machines.length;
  const below = HEIGHTS.wire + HEIGHTS.card + (takeover.waiting.length > 0 ? HEIGHTS.pods : 0);
  const height = Math.min(HEIGHTS.lease, room.height - below);
  return (
    <svg width={room.width} height={room.height} style={{ '--step': `${STEP_MS}ms` }}>
      <At at={[0, (room.height - height - below) / 2]}>
        <Lease {...props} {...{ moment, height }} />
        {moment.contenders.map((contender, n) => (
          <At key={contender.machine} at={[(n + 0.5) * column, height]}>
            <Process lease={takeover.lease} {...{ contender, column }} />
          </At>
        ))}
        {moment.pods.length > 0 && (
          <At at={[room.width / 2, height + below - 23]}>
            <Pods pods={moment.pods} taken={beat.step === 'taken'} max={room.upright ? 3 : 7} />
          </At>
        )}
      </At>
    </svg>
  );
}

/** Draws the first takeover. */
export function LeaseScene({ facts, beat }: SceneProps<readonly Takeover[]>) {
  const takeover = facts[0]!;
  const { t } = useTranslation('lease');
  const shown = useMemo(() => leaseBeats(takeover), [takeover])[beat]!;
  const head = (['machine', 'role', 'requests'] as const).map((name) => t(`facts.${name}`));
  const rows = leaseMoment(takeover, shown, shown.until).contenders.map((c) => [
    c.machine,
    t(`is.${c.role}`),
    c.says ? `${t(`says.${c.says}`)} ×${c.times}` : '',
  ]);
  return (
    <Stage label={t('label', { lease: takeover.lease })} facts={[head, ...rows]}>
      {(room) => <LeasePicture key={beat} takeover={takeover} beat={shown} room={room} />}
    </Stage>
  );
}
