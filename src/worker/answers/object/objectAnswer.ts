import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import type { Cluster } from '../../../engine/Cluster.ts';
import type { KeyValue } from '../../../engine/etcd/EtcdApi.ts';
import type { ObjectAnswer, ObjectVersion } from '../../../protocol/answers.ts';
import { newestMember } from '../../simulated/newestMember.ts';
import type { Stored } from '../../read/StoredObjects.ts';
import { objectKey, StoredObjects } from '../../read/StoredObjects.ts';

/** Maximum number of versions returned for an object. */
const VERSIONS_MAX = 200;

function versionOf(kv: KeyValue): unknown {
  const value = kv.value as KubeObject;
  const metadata = { ...value.metadata, resourceVersion: String(kv.modRevision) };
  return { ...value, metadata };
}

/** Returns an object from etcd with its retained history, even if it was deleted. */
export function objectAnswer(cluster: Cluster, key: string): ObjectAnswer | undefined {
  const { history } = newestMember(cluster).state;
  const tail = key.slice(key.indexOf('/'));
  const versions: ObjectVersion[] = [];
  for (let i = history.end - 1; i >= history.first && versions.length < VERSIONS_MAX; i--) {
    const { type, kv, prev } = history.at(i)!;
    const shown = type === 'DELETE' ? prev : kv;
    if (!shown || !kv.key.endsWith(tail) || objectKey(shown.value as Stored) !== key) continue;
    const { cause, root } = kv;
    const change = type === 'DELETE' ? 'DELETED' : prev ? 'MODIFIED' : 'ADDED';
    const resourceVersion = String(kv.modRevision);
    versions.push({ resourceVersion, change, cause, root, object: versionOf(shown) });
  }
  const kv = new StoredObjects(newestMember(cluster)).entry(key);
  if (!kv && versions.length === 0) return undefined;
  return { key, object: kv ? versionOf(kv) : versions[0]!.object, history: versions };
}
