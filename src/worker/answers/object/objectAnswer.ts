import type { ObjectAnswer, ObjectVersion } from '../../../protocol/answers.ts';
import { parseKey } from '../../../protocol/keys.ts';
import type { ObjectSource, Stored } from '../../read/ObjectSource.ts';
import { objectKey, StoredObjects } from '../../read/StoredObjects.ts';

/** Maximum number of versions returned for an object. */
const VERSIONS_MAX = 200;

function withVersion(o: Stored, revision: number): unknown {
  return { ...o, metadata: { ...o.metadata, resourceVersion: String(revision) } };
}

/** Returns an object with its retained history, even if it was deleted. */
export function objectAnswer(source: ObjectSource, key: string): ObjectAnswer | undefined {
  const { name } = parseKey(key);
  const versions: ObjectVersion[] = [];
  source.history(({ old, object, revision, oldRevision, cause = 0, root = 0 }) => {
    const shown = (object ?? old)!;
    if (shown.metadata?.name !== name || objectKey(shown) !== key) return true;
    versions.push({
      resourceVersion: String(revision),
      change: !object ? 'DELETED' : old ? 'MODIFIED' : 'ADDED',
      cause,
      root,
      object: withVersion(shown, object ? revision : oldRevision),
    });
    return versions.length < VERSIONS_MAX;
  });
  const entry = new StoredObjects(source).entry(key);
  const object = entry ? withVersion(entry.object, entry.revision) : versions[0]?.object;
  return object === undefined ? undefined : { key, object, history: versions };
}
