import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Segmented } from '../../base/kit/choices.tsx';
import { clusters } from '../../base/session/clusters.ts';
import { Controls } from '../../base/draw/Controls.tsx';

const COUNTS = [1, 2, 3, 4, 5, 6, 7];
const WORKERS = 3;

interface Props {
  readonly count: number;
  readonly quorum: number;
}

/** Opens a cluster with `count` members: an existing one, or a new one in its own profile. */
async function openWith(count: number): Promise<void> {
  const there = (await clusters.list()).find((p) => p.controlPlanes === count);
  if (there) await clusters.open(there.name);
  else await clusters.start(`members-${count}`, { controlPlanes: count, workers: WORKERS });
}

/** Renders the choice of member count and the fault tolerance it gives. */
export function MemberChoice({ count, quorum }: Props) {
  const { t } = useTranslation('controlplane');
  const [opening, setOpening] = useState(0);
  const choose = async (n: number): Promise<void> => {
    setOpening(n);
    await openWith(n).finally(() => setOpening(0));
  };
  const spare = count - quorum;
  const worth = t(spare === 0 ? 'survive.none' : 'survive.some', { count, quorum, spare });
  const even = count % 2 === 0 ? ` ${t('survive.even', { fewer: count - 1 })}` : '';
  return (
    <>
      <b>{t('members')}</b>
      <Controls instead={<b>{count}</b>}>
        <Segmented
          label={t('members')}
          title={t('own')}
          idPrefix="members"
          values={COUNTS}
          value={count}
          disabled={opening !== 0}
          onChoose={(n) => void choose(n)}
        />
      </Controls>
      <p aria-live="polite">
        {opening > 0 && t('opening', { count: opening })}
        {opening === 0 && (count === 1 ? t('survive.alone') : worth + even)}
      </p>
    </>
  );
}
