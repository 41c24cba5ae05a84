import type { Reconciliation } from '../../../../protocol/scenes.ts';
import { binaryOf, isClient } from '../../../base/story/actors.ts';
import type { Hop } from '../../../base/story/Hop.ts';
import { objectRef } from '../../../base/story/objectKey.ts';
import type { SceneEntry } from '../SceneEntry.ts';
import { codeOf, sceneSource } from '../SceneEntry.ts';

const creates = ({ code, from, params: { kind } }: Hop): boolean =>
  code === 'request.POST' && !isClient(from) && (kind === 'Pod' || kind === 'ReplicaSet');

/** The scene explains a hop in which a controller creates a Pod, or whose deleted Pod it replaces. */
export const entry: SceneEntry<Reconciliation> = {
  view: 'application',
  explain(hop, hops, hasOwner) {
    const { row, at, from, params } = hop;
    const name = String(params['name']);
    const deletes =
      hop.code === 'request.DELETE' && params['kind'] === 'Pod' && binaryOf(from) !== 'kubelet';
    const isReplaced = deletes && (hops.slice(hop.n).some(creates) || hasOwner(name));
    if (!creates(hop) && !isReplaced) return undefined;
    const { resource } = objectRef(hop.object);
    const question = { ask: 'reconciliation', resource, name, at, row } as const;
    return sceneSource(codeOf('reconcile'), (order) => order(question), { at });
  },
};
