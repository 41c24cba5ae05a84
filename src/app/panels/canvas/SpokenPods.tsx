import { useTranslation } from 'react-i18next';
import type { PodRow } from '../../../protocol/rows.ts';
import { isAlwaysShown } from './shownPods.ts';

/** Lists the Pods for a screen reader, which cannot enter a picture whose controls are turned off. */
export function SpokenPods({ pods }: { readonly pods: readonly PodRow[] }) {
  const { t } = useTranslation('runPicture');
  return (
    <ul className="sr">
      {pods.filter(isAlwaysShown).map(({ uid, name, node, status }) => (
        <li key={uid}>{t(node ? 'pod.placed' : 'pod.unplaced', { name, node, status })}</li>
      ))}
    </ul>
  );
}
