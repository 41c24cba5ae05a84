import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import type { Takeover } from '../../../../protocol/failover.ts';
import type { SceneProps } from '../../../base/picture/SceneFacts.ts';
import { Stage } from '../stage/Stage.tsx';
import { leaseBeats, leaseMoment } from './leaseBeats.ts';
import { LeasePicture } from './LeasePicture.tsx';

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
