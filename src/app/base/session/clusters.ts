import type { KubeConfig } from '../../../clients/kubectl/cli/Command.ts';
import type { Order } from '../../../protocol/orders.ts';
import type { Clusters } from '../../../clients/terminal/Clusters.ts';
import { pageConfig } from '../../../clients/terminal/pageConfig.ts';
import { profileClusters } from '../../../clients/terminal/profileClusters.ts';
import { useCluster } from '../stores/clusterStore.ts';
import {
  chooseNamespace,
  namespaceOf,
  setOpenProfile,
  useContextOf,
} from '../stores/contextStore.ts';
import { select } from '../stores/viewStore.ts';
import { forgetWorkIn, noteClusterWork } from '../stores/workStore.ts';
import { orderWithCauses } from './orderWithCauses.ts';

/** The page's profiles: the worker keeps a cluster for each. */
export const clusters: Clusters = profileClusters({
  async order(order) {
    const given: Order = order;
    const result = await orderWithCauses(order);
    if (given.ask === 'startProfile') noteClusterWork(given.name, given.name);
    return result;
  },
  hasMachine: (name) => useCluster.getState().machines.includes(name),
  onOpen(profile) {
    setOpenProfile(profile);
    select('');
  },
  onRemove(name) {
    chooseNamespace('default', name);
    forgetWorkIn(name);
  },
});

/** The page user's kubeconfig, with one context per profile. */
export const kubeconfig: KubeConfig = {
  ...pageConfig(),
  get context() {
    return useContextOf.getState().profile;
  },
  get cluster() {
    return useContextOf.getState().profile;
  },
  get namespace() {
    return namespaceOf(useContextOf.getState());
  },
  set namespace(namespace) {
    chooseNamespace(namespace);
  },
  others: {
    names: async () => (await clusters.list()).map((p) => p.name),
    use: (name) => clusters.open(name),
  },
};

/** Returns the configuration for the shell of a button, whose kubeconfig is not the one that the user can break. */
export function buttonConfig(): KubeConfig {
  return { ...kubeconfig };
}
