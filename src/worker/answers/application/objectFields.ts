import { hashString } from '../../../engine/sim/hash.ts';
import type { ObjectFields } from '../../../protocol/application.ts';
import { ClusterIndex } from '../../read/ClusterIndex.ts';
import type { Source } from '../../read/Internals.ts';
import { writtenFields } from '../../read/writtenFields.ts';

const FIELDS_MAX = 200;
/** Values that the cluster makes up, which differ between two runs of the same manifest. */
const GENERATED = /clusterIP|kube-api-access|controller-uid|^spec\.volumeName$/;
const DATA = /^data\./;

/** Returns the fields of some objects, so that the page can compare two moments or runs. */
export function objectFields(
  source: Source,
  { keys }: { readonly keys: readonly string[] },
): ObjectFields[] {
  const { objects } = ClusterIndex.of(source);
  return keys.flatMap((key) => {
    const object = objects.get(key);
    if (!object) return [];
    const { data = {} } = object as { readonly data?: Readonly<Record<string, string>> };
    const fields = writtenFields({}, object, FIELDS_MAX)
      .filter(({ path }) => !GENERATED.test(path))
      .map(({ path, name, after = '' }) => ({
        path,
        name,
        value: after,
        ...(DATA.test(path) && { digest: hashString(data[path.replace(DATA, '')] ?? '').a }),
      }));
    return { key, fields };
  });
}
