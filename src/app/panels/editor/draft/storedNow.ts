import type { KubeObject } from '../../../../engine/api/meta/ObjectMeta.ts';
import { session } from '../../../base/session/session.ts';

/** Objects of the cluster by key. */
export type StoredByKey = Readonly<Record<string, KubeObject | undefined>>;

/** Reads some objects from the cluster itself, and not from a draft's copy. */
export async function storedNow(keys: readonly string[]): Promise<StoredByKey> {
  return keys.length > 0 ? session.order({ ask: 'currentObjects', keys }) : {};
}
