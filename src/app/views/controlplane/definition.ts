import { quorumState, reachedVoters } from './isReached.ts';
import { translate } from '../../base/kit/translate.ts';
import type { PictureEntry } from '../../base/picture/PictureEntry.ts';
import type { ViewFields } from '../../base/picture/ViewProps.ts';
import type { SendOrder } from '../../../protocol/orders.ts';
import type { ControlPlaneFacts, ControlPlaneState } from './RunControlPlane.tsx';
import { shownAt } from '../../base/picture/shownAt.ts';
import { clusterOfRows } from '../../base/stores/ClusterView.ts';

async function readState({ order }: { readonly order: SendOrder }): Promise<ControlPlaneState> {
  return {
    view: await order({ ask: 'controlPlane' }),
    members: await order({ ask: 'memberStates' }),
  };
}

function values({ view }: ControlPlaneFacts) {
  const up = reachedVoters(view);
  return { members: view.voters, quorum: view.quorum, up, spare: up - view.quorum };
}

/** The members of etcd, and whether they have a majority. */
export const entry: PictureEntry<ControlPlaneFacts, ViewFields, ControlPlaneState> = {
  ...shownAt({ panel: 'controlplane' }),
  begin: readState,
  async read({ order, before }) {
    const [state, rows] = await Promise.all([readState({ order }), order({ ask: 'rows' })]);
    return { ...state, before: before ?? state, components: clusterOfRows(rows).components };
  },
  values,
  sentence: (facts) => translate(`controlplane:quorum.${quorumState(facts.view)}`, values(facts)),
  drawing: async () => (await import('./RunControlPlane.tsx')).RunControlPlane,
};
