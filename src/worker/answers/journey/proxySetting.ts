import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import type { Stop } from '../../../protocol/journey.ts';
import type { Parties } from './Parties.ts';

/** Returns the key of a mounted ConfigMap in which a Pod's configuration names a target: `api:8080`. */
export function proxySetting({ objects }: Parties, podKey: string, target: string): Stop['field'] {
  const pod = objects.get(podKey) as Pod | undefined;
  const host = target.replace(/:\d+$/, '');
  for (const { configMap } of pod?.spec?.volumes ?? []) {
    const object = `ConfigMap/${pod?.metadata?.namespace}/${configMap?.name}`;
    const { data = {} } = (objects.get(object) ?? {}) as { data?: Record<string, string> };
    const key = Object.keys(data).find((k) => data[k]!.includes(`//${host}`));
    if (key !== undefined) return { object, path: ['data', key] };
  }
  return undefined;
}
