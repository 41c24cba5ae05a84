import { translate } from '../../base/kit/translate.ts';
import { isSystem } from '../../base/stores/isSystem.ts';
import type { PictureEntry } from '../../base/picture/PictureEntry.ts';
import { narrowedRules } from '../../base/picture/narrowedRules.ts';
import { readRules, WITHHELD_RULES } from '../../base/picture/readRules.ts';
import type { ClusterFacts } from './ClusterFacts.ts';
import { readNamespaces } from '../objects/readNamespaces.ts';
import { checkLit } from './checkLit.ts';
import { followPods, type KnownPods, readPods } from './followPods.ts';
import type { ClusterFields } from './traits.ts';
import type { PodChanges } from '../objects/PodChanges.ts';
import { readStillMap, readStillUsers } from './readStillMap.ts';
import { loadMapParts } from '../../panels/canvas/drawing/lateParts.ts';

/** The map, the objects and the profiles. */
export const entry: PictureEntry<ClusterFacts, ClusterFields, KnownPods | undefined, PodChanges> = {
  open({ view, select = '', namespace = '', details, system = false }) {
    if (view === 'objects') return { view: 'application', select, unfold: namespace };
    return { view: 'cluster', select, namespace, system, ...(details && { details }) };
  },
  current: ({ select, workload, namespace, details, system }) => ({
    select: workload || select,
    namespace,
    details,
    system: details && system,
  }),
  begin: async ({ picture, order }) => (picture.view === 'objects' ? readPods(order) : undefined),
  async end({ picture, order, before }) {
    await checkLit(picture.light, order);
    return before ? followPods(order, before) : {};
  },
  async read(source) {
    const { picture, order, action } = source;
    const rows = { ...(await order({ ask: 'rows' })), events: [] };
    const pods = rows.pods.filter(({ namespace }) => !isSystem(namespace));
    // A Pod on a lost node keeps the last status that its kubelet reported.
    const lost = new Set(rows.nodes.flatMap((n) => (n.status === 'Unknown' ? n.name : [])));
    const counts = {
      pods: pods.length,
      ready: pods.filter((pod) => pod.class === 'good' && !lost.has(pod.node)).length,
      unscheduled: pods.filter(({ node }) => node === '').length,
      nodes: new Set(pods.flatMap(({ node }) => node || [])).size,
    };
    const profiles = picture.view === 'profiles' ? await order({ ask: 'profiles' }) : [];
    const listed = picture.view === 'profiles' ? await readNamespaces(order) : [];
    // Before the action, the Pods that it will delete are marked.
    const coming = action.isBefore && {
      markedPods: action.gonePods?.map(({ uid }) => uid) ?? [],
      gonePods: [],
    };
    const rules = narrowedRules(await readRules(source), picture, new Set());
    const read = { ...action, ...coming, rows, picture };
    const users =
      picture.view === 'cluster'
        ? readStillUsers(read, await order({ ask: 'streams' }))
        : undefined;
    return { ...read, ...readStillMap(read), users, profiles, listed, counts, rules };
  },
  values: ({ counts }) => counts,
  unexplained: (facts) => ({
    ...facts,
    ...readStillMap(facts, true),
    rules: WITHHELD_RULES,
    // A cross names its cause.
    users: facts.users?.streams.some(({ endings }) => endings.length > 0) ? undefined : facts.users,
  }),
  sentence({ counts: { pods, ready, unscheduled } }) {
    if (pods === 0) return translate('runPicture:noPods');
    const waiting =
      unscheduled > 0 ? translate('runPicture:unscheduled', { count: unscheduled }) : '';
    return `${translate('runPicture:podsReady', { ready, pods })} ${waiting}`.trim();
  },
  async drawing() {
    const [{ RunCluster }] = await Promise.all([import('./RunCluster.tsx'), loadMapParts()]);
    return RunCluster;
  },
};
