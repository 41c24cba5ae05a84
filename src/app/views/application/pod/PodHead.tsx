import { PanelRight, Trash2, X } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import type { PodInside } from '../../../../protocol/podInside.ts';
import { podMark } from '../../../base/graph/podMark.ts';
import { Mark } from '../../../base/kit/Mark.tsx';
import { RichText } from '../../../base/kit/RichText.tsx';
import { WorkloadChip } from '../../../base/kit/WorkloadChip.tsx';
import { deletePod } from '../../../base/session/actions.ts';
import { keyOfRow } from '../../../base/stores/keyOfRow.ts';
import { selectWhenThere } from '../../../base/stores/selectWhenThere.ts';
import { leavePod } from './leavePod.ts';

/** The Pod's name, place and state, with Delete and Close. */
export function PodHead({ pod, letter }: { pod: PodInside; letter: string }) {
  const { t } = useTranslation('pod');
  const { node, ip, status, ready, wanted } = pod;
  const place = node === '' ? 'place.none' : ip === '' ? 'on' : 'place';
  return (
    <header className="inside-head">
      <WorkloadChip letter={letter} hue={0} />
      <div className="inside-head-name">
        <h2>
          <b>{pod.name}</b> Pod
        </h2>
        <p>
          <RichText text={t(place, { node, ip })} />
        </p>
      </div>
      <p className="inside-head-state">
        <Mark name={podMark(pod)} />
        {status === 'Running' ? t('ready', { ready, wanted }) : status}
      </p>
      <button
        type="button"
        className="btn"
        data-id="inside/delete"
        disabled={pod.class === 'leaving'}
        onClick={() => deletePod(pod.namespace, pod.name)}
      >
        <Trash2 size={14} aria-hidden />
        {t('delete')}
      </button>
      <button
        type="button"
        className="btn bare"
        data-id="inside/inspect"
        aria-label={t('inspect')}
        title={t('inspect')}
        onClick={() => selectWhenThere(keyOfRow('Pod', pod))}
      >
        <PanelRight size={16} aria-hidden />
      </button>
      <button type="button" className="btn bare" aria-label={t('close')} onClick={leavePod}>
        <X size={16} aria-hidden />
      </button>
    </header>
  );
}
