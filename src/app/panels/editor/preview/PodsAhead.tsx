import { useTranslation } from 'react-i18next';
import { parseKey } from '../../../../protocol/keys.ts';
import type { ObjectOutlook } from './outcomeOf.ts';

type Pod = ObjectOutlook['pods'][number];

function PodAhead({ pod }: { pod: Pod }) {
  const { t } = useTranslation('preview');
  const { key, node, status, note, readyAfter, restarts } = pod;
  const more = [
    note,
    readyAfter >= 0 ? t('readyAfter', { seconds: readyAfter }) : '',
    restarts > 0 ? t('restarts', { count: restarts }) : '',
  ].filter((x) => x !== '');
  return (
    <tr>
      <th scope="row" className="mono">
        {parseKey(key).name}
      </th>
      <td className={`pod-${pod.class}`}>{status}</td>
      <td>{node === '' ? t('noNode') : node}</td>
      <td className="dim">{more.join(' · ')}</td>
    </tr>
  );
}

/** The Pods of one object as they are at the end of the preview, and the warnings on the way. */
export function PodsAhead({ ahead }: { ahead: ObjectOutlook }) {
  const { t } = useTranslation('preview');
  const { pods, podCount, warnings } = ahead;
  return (
    <>
      {pods.length > 0 && (
        <table className="ruled pods-ahead" aria-label={t('pods')}>
          <tbody>
            {pods.map((p) => (
              <PodAhead key={p.key} pod={p} />
            ))}
          </tbody>
        </table>
      )}
      {podCount > pods.length && (
        <p className="dim">{t('morePods', { count: podCount - pods.length })}</p>
      )}
      {warnings.length > 0 && (
        <ul className="warnings-ahead warning-note" aria-label={t('warnings')}>
          {warnings.map((w) => (
            <li key={w.reason}>
              <b>{w.reason}</b>
              {w.objects > 1 && <span className="dim"> ×{w.objects}</span>} {w.message}
            </li>
          ))}
        </ul>
      )}
    </>
  );
}
