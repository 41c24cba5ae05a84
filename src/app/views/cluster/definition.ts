import { translate } from '../../base/kit/translate.ts';
import { isSystem } from '../../base/stores/isSystem.ts';
import type { ViewFields } from '../../base/picture/ViewProps.ts';
import { beginView, type FinishView } from '../application/beginView.ts';
import type { PictureEntry } from '../../base/picture/PictureEntry.ts';
import type { ClusterFacts } from './ClusterFacts.ts';

/** The map, the objects and the profiles. */
export const entry: PictureEntry<ClusterFacts, ViewFields, FinishView> = {
  texts: ['runPicture', 'lecture', 'canvas', 'tags'],
  // A highlight may name a variable that is read only at the end.
  begin: ({ picture, order }) => beginView({ picture: { ...picture, light: [] }, order }),
  async read({ picture, order, keep, before: finish, now }) {
    const pods = (await keep({ ask: 'rows' })).pods.filter(({ namespace }) => !isSystem(namespace));
    const counts = {
      pods: pods.length,
      ready: pods.filter((pod) => pod.class === 'good').length,
      unscheduled: pods.filter(({ node }) => node === '').length,
      nodes: new Set(pods.flatMap(({ node }) => node || [])).size,
    };
    const profiles = picture.view === 'profiles' ? await order({ ask: 'profiles' }) : [];
    return { ...(await finish(now)), profiles, counts };
  },
  values: ({ counts }) => counts,
  sentence({ counts: { pods, ready, unscheduled } }) {
    if (pods === 0) return translate('runPicture:noPods');
    const waiting =
      unscheduled > 0 ? translate('runPicture:unscheduled', { count: unscheduled }) : '';
    return `${translate('runPicture:podsReady', { ready, pods })} ${waiting}`.trim();
  },
  drawing: async () => (await import('./RunCluster.tsx')).RunCluster,
};
