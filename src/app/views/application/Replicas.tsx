import { Minus, Plus } from 'lucide-react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { ObjectRow } from '../../../protocol/rows.ts';
import { Button } from '../../base/kit/Button.tsx';
import { scale } from '../../base/session/actions.ts';
import { can } from '../../base/stores/permissions.ts';

const SCALABLE = new Set(['Deployment', 'StatefulSet', 'ReplicaSet']);

/** Changes a workload's number of replicas by one. An owner would undo it, so owned ones have none. */
export function Replicas({ row }: { row: ObjectRow }) {
  const { t } = useTranslation('inspector');
  // At Story pace the answer takes seconds; further presses count on from the requested number.
  const [requested, setRequested] = useState<number>();
  if (!SCALABLE.has(row.kind) || row.owner !== '' || !can('change')) return null;
  const count = requested ?? row.wanted;
  const request = (replicas: number): void => {
    setRequested(replicas);
    void scale(row, replicas).finally(() => setRequested((n) => (n === replicas ? undefined : n)));
  };
  return (
    <fieldset className="subject-actions replicas flex-wrap" aria-label={t('replicas')}>
      <span className="grow">{t('replicas')}</span>
      <Button
        icon={Minus}
        label={t('replicas.fewer')}
        data-id="action/scale/down"
        disabled={count === 0}
        onClick={() => request(count - 1)}
      />
      <output>{count}</output>
      <Button
        icon={Plus}
        label={t('replicas.more')}
        data-id="action/scale/up"
        onClick={() => request(count + 1)}
      />
    </fieldset>
  );
}
