import { useTranslation } from 'react-i18next';
import type { Takeover } from '../../../../protocol/failover.ts';
import type { Scene, SceneProps } from '../../../base/stores/Scene.ts';
import { Stage } from '../stage/Stage.tsx';
import { leaseBeats, leaseMoment, leaseWords } from './leaseBeats.ts';
import { LeasePicture } from './LeasePicture.tsx';

/** Returns the scene of a takeover. Its last caption names the result of `other`. */
export function leaseScene([first, other]: readonly Takeover[]): Scene {
  const takeover = first!;
  const beats = leaseBeats(takeover);
  function Large({ beat }: SceneProps) {
    const { t } = useTranslation('lease');
    const shown = beats[beat]!;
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
  return { kind: 'lease', beats: beats.map((b) => leaseWords(takeover, b, other)), Large };
}
