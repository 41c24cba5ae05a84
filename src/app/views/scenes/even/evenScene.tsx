import type { TFunction } from 'i18next';
import type { CSSProperties } from 'react';
import { useTranslation } from 'react-i18next';
import type { LossRun } from '../../../../protocol/failover.ts';
import { Mark } from '../../../base/kit/Mark.tsx';
import type { Scene, SceneProps } from '../../../base/stores/Scene.ts';
import { MemberRing, MemberRingLinks } from '../election/MemberRing.tsx';
import { ringLayout } from '../election/ringLayout.ts';
import type { Room } from '../stage/room.ts';
import { Stage } from '../stage/Stage.tsx';
import { evenBeats, upIn } from './evenBeats.ts';
import './even.css';

/** The heights of a row of the table and of its head, and the space of a card's heading. */
const ROW = 40;
const HEAD = 50;
const HEADING = { width: 240, height: 74 };
const HEIGHT_MAX = 520;

interface Props {
  readonly run: LossRun;
  readonly lost: number;
  readonly room: Room;
}

function titleOf({ steps }: LossRun, t: TFunction<'even'>): string {
  const members = steps[0]!.members.length;
  return t(members === 1 ? 'members.one' : 'members', { members });
}

/** Renders a row for each step so far: a box for each member, and a line after the majority. */
function Steps({ run: { steps, quorum }, lost }: Omit<Props, 'room'>) {
  const { t } = useTranslation('even');
  const style = {
    '--quorum': quorum,
    '--row': `${ROW}px`,
    '--shown': lost + 1,
    '--rows': steps.length,
  } as CSSProperties;
  return (
    <div className="losses" style={style}>
      <b className="majority-line">
        <span>{t('majority', { quorum })}</span>
      </b>
      {steps.slice(0, lost + 1).map((step, i) => {
        const up = upIn(step);
        return (
          <div
            key={up}
            className={`step ${step.committed ? 'good' : 'bad'} ${i === lost ? 'now' : ''}`}
          >
            <span className="lost">{i === 0 ? t('row.all') : t('row.off', { lost: i })}</span>
            {step.members.map(({ machine }, k) => (
              <i key={machine} className={k < up ? 'up' : ''} />
            ))}
            <b>{t('up', { up, members: step.members.length })}</b>
            <Mark name={step.committed ? 'ready' : 'error'} size={26} />
          </div>
        );
      })}
    </div>
  );
}

function ClusterCard({ run, lost, room }: Props) {
  const { t } = useTranslation('even');
  const { members, committed } = run.steps[lost]!;
  const width = room.width / 2 - 28;
  const height = Math.min(room.height, HEIGHT_MAX) - run.steps.length * ROW - HEAD - 4;
  const box = room.upright
    ? { width, height: height - HEADING.height }
    : { width: width - HEADING.width, height };
  const layout = ringLayout(members.length, box, { first: 0, around: 'nothing' });
  return (
    <div className="stage-card cluster" data-id={`scene-cluster/${members.length}`}>
      <header>
        <strong>{titleOf(run, t)}</strong>
        <b className="etcd">etcd</b>
        <b className={`verdict ${committed ? 'good' : 'bad'}`}>
          <Mark name={committed ? 'ready' : 'error'} size={room.upright ? 26 : 38} />
          {t(committed ? 'committed' : 'refused')}
        </b>
      </header>
      <svg {...box}>
        <MemberRingLinks members={members} layout={layout} />
        <MemberRing members={members} layout={layout} quorum={run.quorum} />
      </svg>
      <Steps run={run} lost={lost} />
    </div>
  );
}

/** Returns the scene in which two clusters lose the same machines. */
export function evenScene(runs: readonly LossRun[]): Scene {
  function Large({ beat }: SceneProps) {
    const { t } = useTranslation('even');
    const head = ['cluster', 'up', 'majority', 'write'].map((name) => t(`facts.${name}`));
    const rows = runs.map((run) => {
      const step = run.steps[beat]!;
      const write = t(step.committed ? 'committed' : 'refused');
      return [titleOf(run, t), String(upIn(step)), String(run.quorum), write];
    });
    return (
      <Stage label={t('label')} facts={[head, ...rows]}>
        {(room) => (
          <div className="even">
            {runs.map((run) => (
              <ClusterCard key={run.quorum} run={run} lost={beat} room={room} />
            ))}
          </div>
        )}
      </Stage>
    );
  }
  return { kind: 'even', beats: evenBeats(runs), Large };
}
