import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import type { ObjectReader } from '../../read/StoredObjects.ts';
import { hostsIn } from './hostsIn.ts';
import type { PodText } from './podTexts.ts';
import { podTexts } from './podTexts.ts';
import { SERVICE_SUFFIX, serviceNamed } from './serviceNamed.ts';

/** A host of the cluster that a Pod's variables, arguments or mounted files name. */
export interface NamedHost extends Omit<PodText, 'text'> {
  readonly host: string;
  /** From the address, its scheme, or `X_PORT` beside `X_HOST`; 0 without one. */
  readonly port: number;
  /** The key of its Service; '' if there is none. */
  readonly service: string;
}

/** Returns whether only the cluster's DNS could resolve a name. */
function isInternal(objects: ObjectReader, host: string): boolean {
  const [, namespace, ...more] = host.split('.');
  if (namespace === undefined) return host !== 'localhost';
  if (SERVICE_SUFFIX.test(host)) return true;
  return more.length === 0 && objects.get(`Namespace/${namespace}`) !== undefined;
}

function portBeside({ where, container }: PodText, all: readonly PodText[]): number {
  const name = where.replace(/HOST(?:NAME)?$/, 'PORT');
  const text = all.find((t) => t.where === name && t.container === container)?.text ?? '';
  return /^\d{1,5}$/.test(text) ? Number(text) : 0;
}

/**
 * Returns the hosts that a Pod or its template names: Services, and names of the cluster that match
 * no Service. Of a Secret's values only the names of Services are returned.
 */
export function namedHosts(
  objects: ObjectReader,
  namespace: string,
  spec: Pod['spec'],
): readonly NamedHost[] {
  const texts = spec ? podTexts(objects, namespace, spec) : [];
  const aliases = new Set(spec?.hostAliases?.flatMap((a) => a.hostnames ?? []));
  return texts.flatMap((t) => {
    const { text, ...place } = t;
    return hostsIn(text, t.how === 'env' ? t.where : '').flatMap(({ host, port, certain }) => {
      const service = serviceNamed(objects, host, namespace);
      const isMissing = certain && !t.holder.startsWith('Secret/') && isInternal(objects, host);
      if (aliases.has(host) || (service === '' && !isMissing)) return [];
      return { ...place, host, port: port || portBeside(t, texts), service };
    });
  });
}
