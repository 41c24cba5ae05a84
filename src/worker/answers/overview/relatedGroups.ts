import type { RelatedGroup } from '../../../protocol/answers.ts';
import { ClusterIndex } from '../../read/ClusterIndex.ts';
import type { Source } from '../../read/Internals.ts';
import type { Stored } from '../../read/ObjectSource.ts';
import { selectsPod } from '../../read/podSelector.ts';
import { objectKey } from '../../read/StoredObjects.ts';

/** Keys returned for one relation: enough for the Pods of a full node. */
const KEYS_MAX = 110;

function selectorsOf({ objects }: ClusterIndex, pod: Stored): readonly Stored[] {
  return objects.kinds
    .filter((k) => k.kind !== 'Pod' && k.kind !== 'Event')
    .flatMap((k) => objects.list(k.resource, pod.metadata?.namespace))
    .filter((o) => selectsPod(o, pod));
}

/** Returns owners, owned, selected and selecting objects, and placement. Each object occurs once. */
export function relatedGroups(source: Source, key: string): readonly RelatedGroup[] {
  const index = ClusterIndex.of(source);
  const { objects } = index;
  const me = objects.get(key);
  if (!me) return [];
  const seen = new Set<Stored>();
  const group = (relation: RelatedGroup['relation'], all: readonly Stored[]): RelatedGroup => {
    const own = all.filter((o) => !seen.has(o));
    for (const o of own) seen.add(o);
    return { relation, count: own.length, keys: own.slice(0, KEYS_MAX).map(objectKey) };
  };
  const node = objects.get(`Node/${me.spec?.nodeName ?? ''}`);
  const pods = me.kind === 'Node' ? index.podsOn(me.metadata?.name ?? '') : [];
  return [
    group('owner', objects.ownersOf(me)),
    group('owned', index.ownedBy(me)),
    group('selects', objects.selectedBy(me)),
    group('selectedBy', me.kind === 'Pod' ? selectorsOf(index, me) : []),
    group('on', node ? [node] : []),
    group('hosts', pods),
  ].filter((g) => g.count > 0);
}
