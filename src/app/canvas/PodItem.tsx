import type { TFunction } from 'i18next';
import { memo, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import type { PodRow } from '../../protocol/rows.ts';
import { podMark } from '../graph/podMark.ts';
import { Mark } from '../kit/Mark.tsx';
import { shortName } from '../kit/shortName.ts';
import { isSystem } from '../stores/isSystem.ts';
import { useTime } from '../stores/timeStore.ts';
import { usePod } from '../stores/usePod.ts';
import { useView } from '../stores/viewStore.ts';
import { PullBox } from './PullBox.tsx';
import { useChangePulse } from './useChangePulse.ts';
import { usePodName } from './usePodName.ts';
import { WaitMark } from './WaitMark.tsx';
import { WaitText } from './WaitText.tsx';

function wordOf(pod: PodRow, lost: boolean, t: TFunction<'canvas'>): string {
  const { status, ready, containers, note } = pod;
  if (lost) return t('nodeLost', { status });
  if (status === 'Pending' && note !== '') return note;
  if (pod.class === 'waiting' && status === 'Running') {
    return t('notReady', { status, ready, containers });
  }
  return note === '' ? status : `${status} · ${note}`;
}

/** A Pod as a row of a card. */
export const PodItem = memo(function PodItem({ uid, lost }: { uid: string; lost: boolean }) {
  const { t } = useTranslation('canvas');
  const pod = usePod(uid);
  const selected = useView((s) => s.selected === uid);
  const select = useView((s) => s.select);
  const until = pod?.wait?.until ?? 0;
  const over = useTime((s) => until <= s.now);
  const podName = usePodName();
  const hover = useView((s) => s.hover);
  const item = useRef<HTMLLIElement>(null);
  useChangePulse(item, `${pod?.class} ${pod?.status}`);
  if (!pod) return null;
  const calm = pod.class === 'good' || pod.class === 'finished';
  const { namespace, name } = pod;
  const mark = lost ? 'unknown' : podMark(pod);
  const wait = lost || over || pod.class === 'good' ? null : pod.wait;
  const pulls = wait?.what === 'pull';
  const size = calm && !lost ? '' : pulls ? 'pulls' : 'two';
  const classes = ['pod', lost ? 'unknown' : pod.class, size, isSystem(namespace) ? 'sys' : ''];
  return (
    <li
      ref={item}
      className={`${classes.join(' ')} ${selected ? 'sel' : ''}`}
      data-id={`Pod/${namespace}/${name}`}
      data-uid={uid}
      aria-label={podName(pod)}
      onPointerEnter={() => hover(uid)}
      onPointerLeave={() => hover('')}
    >
      <button
        type="button"
        className="nopan"
        data-usage={uid}
        tabIndex={-1}
        title={`${namespace}/${name}`}
        onClick={() => select(uid)}
      >
        {wait ? <WaitMark wait={wait} mark={mark} calm={calm} /> : <Mark key={mark} name={mark} />}
        <span className="cut">{shortName(name, calm ? 13 : 20)}</span>
        <span className="w">
          {wordOf(pod, lost, t)}
          {wait && !pulls && <WaitText wait={wait} />}
        </span>
        {pulls && <PullBox wait={wait} />}
      </button>
    </li>
  );
});
