import type { Info } from '../../../../engine/kubectl/manifest/readObjects.ts';
import { manifestObjects } from '../../../../clients/kubectl/manifest/manifestObjects.ts';
import { isLargeApply } from '../../../base/session/largeApply.ts';
import { holdAsking } from '../../../base/session/repeatAsking.ts';
import type { ClusterView } from '../../../base/stores/ClusterView.ts';
import { readCluster } from '../../../base/stores/clusterStore.ts';
import { namespaceOf, useContextOf } from '../../../base/stores/contextStore.ts';
import { director } from '../../../base/stores/Director.ts';
import { keyOfRow } from '../../../base/stores/keyOfRow.ts';
import { particularHop } from './particularHop.ts';

/** Returns the number of objects in a text, and those of them that a cluster does not have. */
export function objectsIn(text: string, { objects, pods }: ClusterView) {
  const rule = { namespace: namespaceOf(useContextOf.getState()), enforce: false };
  const { infos, unusable } = manifestObjects(text, '', rule);
  const known = new Set([
    ...Object.values(objects).map((row) => keyOfRow(row.kind, row)),
    ...[...pods.values()].map((row) => keyOfRow('Pod', row)),
  ]);
  const isNew = (info: Info): boolean => !known.has(keyOfRow(info.kind.kind, info));
  return { count: infos.length + unusable.length, added: infos.filter(isNew) };
}

/** Counts the objects of a text. One with many documents is not parsed, which could take seconds. */
function survey(text: string): ReturnType<typeof objectsIn> {
  const count = text.split(/^---/m).filter((part) => /^\s*[^#\s]/m.test(part)).length;
  return isLargeApply(count) ? { count, added: [] } : objectsIn(text, readCluster());
}

/**
 * Runs `send` with the number of objects in a text. The story of a few objects goes straight to their
 * scheduling rule. Many are examined only once all have arrived.
 */
export async function withStoryOf<T>(
  text: string,
  send: (objects: number) => Promise<T>,
): Promise<T> {
  const { count, added } = survey(text);
  const release = isLargeApply(count)
    ? holdAsking()
    : director.told.expect(particularHop(added, readCluster()));
  try {
    return await send(count);
  } finally {
    release();
  }
}
