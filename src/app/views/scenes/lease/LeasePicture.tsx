import type { CSSProperties } from 'react';
import { useTranslation } from 'react-i18next';
import type { Takeover, WaitingPod } from '../../../../protocol/failover.ts';
import { Mark } from '../../../base/kit/Mark.tsx';
import { WorkloadChip } from '../../../base/kit/WorkloadChip.tsx';
import { readCluster } from '../../../base/stores/clusterStore.ts';
import { workloadNamed } from '../../../base/stores/workloads.ts';
import { Flashback } from '../stage/Flashback.tsx';
import { MarkAt } from '../stage/MarkAt.tsx';
import type { Room } from '../stage/room.ts';
import { TimerArc } from '../stage/TimerArc.tsx';
import { useSteps } from '../stage/useSteps.ts';
import type { Contender, LeaseBeat, LeaseMoment } from './leaseBeats.ts';
import { leaseMoment } from './leaseBeats.ts';
import './lease.css';

/** The viewer's time for a step, ms, and the number of steps in which a beat plays. */
const STEP_MS = 250;
const STEPS = { renewed: 12, silence: 16, released: 6, expired: 10, taken: 0 };

/** The widths of a process's column from which its card has its full name, and any words. */
const ROOMY_FROM = 320;
const TIGHT_FROM = 136;

const CENTRE = { x: 80, y: 80 };

function Key({ moment: { left, state }, durationUs }: { moment: LeaseMoment; durationUs: number }) {
  const { t } = useTranslation('lease');
  return (
    <svg className="key" viewBox="0 0 160 160">
      <circle className="face" cx={CENTRE.x} cy={CENTRE.y} r={72} />
      <TimerArc at={CENTRE} radius={72} width={15} share={left / durationUs} />
      <g className="tint">
        <MarkAt name="c-lead" at={{ x: 80, y: 58 }} size={66} />
      </g>
      <text x={80} y={108} data-id="scene/lease-left">
        {state === 'free' ? t('free') : t('seconds', { seconds: Math.ceil(left / 1e6) })}
      </text>
    </svg>
  );
}

interface ProcessProps {
  readonly contender: Contender;
  readonly lease: string;
  /** The process and its machine are named in one line. */
  readonly roomy: boolean;
}

function Process({ contender, lease, roomy }: ProcessProps) {
  const { t } = useTranslation('lease');
  const { role, says, times, machine } = contender;
  const isUp = role === 'standby' || role === 'silent';
  return (
    <div className={`process is-${role}`} data-id={`scene-process/${machine}`}>
      <div className="wire">
        {says && (
          <>
            <span key={times} className="request">
              <Mark name={says === 'look' ? 'm-read' : 'm-write'} size={26} />
            </span>
            <span className={`says ${says}`}>
              <span>{t(`says.${says}`)}</span> {times > 1 && `×${times}`}
            </span>
          </>
        )}
      </div>
      <div className="card">
        <Mark name={role === 'leader' ? 'c-lead' : isUp ? 'c-stand' : 'c-down'} size={40} />
        <b>{roomy ? t(`on.${lease}`, { machine }) : machine}</b>
        {!roomy && <span>{t(`process.${lease}`)}</span>}
        <span>{t(`is.${role}`)}</span>
      </div>
    </div>
  );
}

function Pods({ pods, taken, max }: { pods: readonly WaitingPod[]; taken: boolean; max: number }) {
  const { t } = useTranslation('lease');
  const rows = readCluster().pods;
  const placed = taken && pods.every((p) => p.placed);
  return (
    <div className={`waiting-pods ${placed ? 'placed' : ''}`} data-id="scene/waiting">
      {pods.length > 0 && <b>{t(placed ? 'pods.placed' : 'pods.waiting')}</b>}
      {pods.slice(0, max).map((pod) => {
        const workload = rows.get(pod.uid)?.workload ?? pod.name;
        const { letter, hue } = workloadNamed(pod.namespace, workload);
        const isPlaced = taken && pod.placed;
        return (
          <span key={pod.uid} className={isPlaced ? 'placed' : ''}>
            <WorkloadChip letter={letter} hue={hue} />
            <Mark name={isPlaced ? 'creating' : 'pending'} size={24} />
          </span>
        );
      })}
      {pods.length > max && <b>+{pods.length - max}</b>}
    </div>
  );
}

interface Props {
  readonly takeover: Takeover;
  readonly beat: LeaseBeat;
  readonly room: Room;
}

/** Draws one beat of a takeover: the key with its ring, and the requests of the processes. */
export function LeasePicture({ takeover, beat, room }: Props) {
  const { t } = useTranslation('lease');
  const { lease, machines, from, to, waiting } = takeover;
  const steps = STEPS[beat.step];
  const step = useSteps(steps, STEP_MS);
  const now = step === steps ? beat.until : beat.from + ((beat.until - beat.from) * step) / steps;
  const moment = leaseMoment(takeover, beat, now);
  const column = room.width / machines.length;
  const density = column >= ROOMY_FROM ? 'roomy' : column >= TIGHT_FROM ? 'tight' : 'tiny';
  const taken = beat.step === 'taken';
  const age = Math.floor(moment.age / 1e6);
  const style = {
    '--step': `${STEP_MS}ms`,
    '--column': `${column}px`,
    '--holder': moment.holder,
    '--old': from,
    '--lower': Math.min(from, to),
    '--distance': Math.abs(to - from),
  } as CSSProperties;
  return (
    <div className={`lease ${density} ${moment.state}`} style={style} data-step={beat.step}>
      <div className="lease-object">
        <header>
          <span>
            <b>{room.upright ? 'Lease' : t('stored')}:</b>{' '}
            {t(room.upright ? 'key.short' : `key.${lease}`)}
          </span>
          {beat.step === 'renewed' ? (
            <Flashback text={t('before')} />
          ) : (
            <b className="age">
              {t(moment.state === 'free' ? 'age.free' : age === 0 ? 'age.now' : 'age', {
                seconds: age,
              })}
            </b>
          )}
        </header>
        <div className="slots">
          {machines.map((machine) => (
            <i key={machine}>{density !== 'tiny' && t('key.none')}</i>
          ))}
          {taken && from !== to && <span className={`moved ${to < from ? 'left' : ''}`} />}
          <Key moment={moment} durationUs={takeover.durationUs} />
        </div>
      </div>
      <div className="processes">
        {moment.contenders.map((c) => (
          <Process key={c.machine} contender={c} lease={lease} roomy={density === 'roomy'} />
        ))}
      </div>
      {waiting.length > 0 && <Pods pods={moment.pods} taken={taken} max={room.upright ? 3 : 7} />}
    </div>
  );
}
