import { useTranslation } from 'react-i18next';
import type { Translate } from '../../../base/kit/translate.ts';
import type { LossRun } from '../../../../protocol/failover.ts';
import type { Point } from '../../../base/kit/geometry.ts';
import { rectAt } from '../../../base/kit/geometry.ts';
import { Appear, At, Box, Line, Panel, Sign, Text } from '../../../base/draw/shapes.tsx';
import { TOP_OF_THREE } from '../election/ringLayout.ts';
import type { SceneProps } from '../../../base/picture/SceneFacts.ts';
import { MemberRing, MemberRingLinks } from '../election/MemberRing.tsx';
import { ringLayout } from '../election/ringLayout.ts';
import { type StageBox, Stage } from '../stage/Stage.tsx';
import { upIn } from './evenBeats.ts';

/** The heights of a row of the table and of its head, and the space of a card's heading. */
const ROW = 40;
const HEAD = 32;
const HEADING = { width: 240, height: 74 };
const HEIGHT_MAX = 520;

interface Props {
  readonly run: LossRun;
  readonly lost: number;
  readonly room: StageBox;
}

function titleOf({ steps }: LossRun, t: Translate<'even'>): string {
  const members = steps[0]!.members.length;
  return t(members === 1 ? 'members.one' : 'members', { members });
}

/** Draws a row for each step so far: a box for each member, and a line after the majority. */
function Steps({ run: { steps, quorum }, lost, room, width }: Props & { readonly width: number }) {
  const { t } = useTranslation('even');
  const left = room.upright ? 16 : 138;
  const pitch = Math.min(38, (width - left - (room.upright ? 50 : 170)) / steps[0]!.members.length);
  const line = left + (quorum - 0.1) * pitch;
  return (
    <>
      {steps.slice(0, lost + 1).map((step, n) => {
        const [mark, tone] = verdictOf(step);
        const up = upIn(step);
        return (
          <At key={up} at={[0, (n + 0.5) * ROW]}>
            <Appear when={n === lost}>
              {n === lost && (
                <Box rect={rectAt(10, -ROW / 2, width - 20, ROW)} fill={`${tone} 10`} />
              )}
              {step.members.map(({ machine }, seat) => (
                <Box
                  key={machine}
                  rect={rectAt(left + seat * pitch, -14, pitch * 0.8, 28)}
                  round={6}
                  {...(seat < up ? { fill: 'raft' } : { tone: 'line-3', dashed: true })}
                />
              ))}
              {!room.upright && (
                <>
                  <Text at={[24, 0]} size={22} font={n === lost ? 'bold' : 'sans'} max={108}>
                    {n === 0 ? t('row.all') : t('row.off', { lost: n })}
                  </Text>
                  <Text at={[width - 56, 0]} align="end" size={22} tone={tone} max={112} whole>
                    {t('up', { up, members: step.members.length })}
                  </Text>
                </>
              )}
              <Sign name={mark} at={[width - 34, 0]} size={26} />
            </Appear>
          </At>
        );
      })}
      <Line path={`M${line} -26V${(lost + 1) * ROW}`} tone="ink-1" width={3} />
      <Text
        at={[line + (room.upright ? 8 : -12), -16]}
        align={room.upright ? 'start' : 'end'}
        size={22}
        max={room.upright ? width - line - 14 : line}
        whole
      >
        {t('majority', { quorum })}
      </Text>
    </>
  );
}

function verdictOf({ committed }: LossRun['steps'][number]) {
  return committed ? (['ready', 'ok'] as const) : (['error', 'fail'] as const);
}

function ClusterCard({ run, lost, room }: Props) {
  const { t } = useTranslation('even');
  const { upright } = room;
  const step = run.steps[lost]!;
  const { members } = step;
  const [mark, tone] = verdictOf(step);
  const [width, height] = [room.width / 2 - 7, Math.min(room.height - 2, HEIGHT_MAX)];
  const table = height - run.steps.length * ROW - 10;
  const [x, y] = upright ? [10, HEADING.height + 10] : [HEADING.width, 10];
  const box = { width: width - x - 10, height: table - HEAD - y };
  const layout = ringLayout(members.length, box, {
    first: members.length === 3 ? TOP_OF_THREE : 0,
    around: 'nothing',
  });
  const verdict: Point = upright ? [16, 62] : [24, table - HEAD - 44];
  return (
    <At at={[0, (room.height - height) / 2]}>
      <Panel size={[width, height]} />
      <Text at={upright ? [16, 28] : [24, 40]} size={upright ? 28 : 34} max={220}>
        {titleOf(run, t)}
      </Text>
      {!upright && (
        <Text at={[24, 80]} tone="raft">
          etcd
        </Text>
      )}
      <At at={verdict}>
        <Sign name={mark} at={[14, 0]} size={28} />
        <Text
          at={[36, 0]}
          size={upright ? 24 : 28}
          tone={tone}
          max={upright ? width - 58 : 200}
          whole
        >
          {t(step.committed ? 'committed' : 'refused')}
        </Text>
      </At>
      <At at={[x, y]}>
        <MemberRingLinks members={members} layout={layout} />
        <MemberRing members={members} layout={layout} quorum={run.quorum} />
      </At>
      <At at={[0, table]}>
        <Steps {...{ run, lost, room, width }} />
      </At>
    </At>
  );
}

/** Draws two clusters that lose the same machines. */
export function EvenScene({ facts: runs, beat }: SceneProps<readonly LossRun[]>) {
  const { t } = useTranslation('even');
  const head = (['cluster', 'up', 'majority', 'write'] as const).map((name) => t(`facts.${name}`));
  const rows = runs.map((run) => {
    const step = run.steps[beat]!;
    const write = t(step.committed ? 'committed' : 'refused');
    return [titleOf(run, t), String(upIn(step)), String(run.quorum), write];
  });
  return (
    <Stage label={t('label')} facts={[head, ...rows]}>
      {(room) => (
        <svg width={room.width} height={room.height}>
          {runs.map((run, n) => (
            <At key={run.quorum} at={[1 + n * (room.width / 2 + 5), 0]}>
              <ClusterCard run={run} lost={beat} room={room} />
            </At>
          ))}
        </svg>
      )}
    </Stage>
  );
}
