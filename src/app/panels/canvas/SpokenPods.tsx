import { useTranslation } from 'react-i18next';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { isAlwaysShown } from './shownPods.ts';

/** Lists the Pods for a screen reader, which cannot enter a picture whose controls are turned off. */
export function SpokenPods() {
  const { t } = useTranslation('runPicture');
  const pods = [...useCluster((s) => s.pods).values()].filter(isAlwaysShown);
  return (
    <ul className="sr">
      {pods.map(({ uid, name, node, status }) => (
        <li key={uid}>{t(node ? 'pod.placed' : 'pod.unplaced', { name, node, status })}</li>
      ))}
    </ul>
  );
}
