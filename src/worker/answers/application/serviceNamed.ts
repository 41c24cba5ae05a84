import type { Service } from '../../../engine/api/core/service/fields.ts';
import type { ObservedCall } from '../../read/ObservedCall.ts';
import type { ObjectReader, StoredObjects } from '../../read/StoredObjects.ts';

export const SERVICE_SUFFIX = /\.svc(?:\.cluster\.local)?\.?$/;

/**
 * Returns the key of the Service that a host name means in a Namespace, or ''. The name of a Pod
 * behind a headless Service (`db-0.db`) means that Service.
 */
export function serviceNamed(objects: ObjectReader, host: string, namespace: string): string {
  const labels = host.toLowerCase().replace(SERVICE_SUFFIX, '').split('.');
  if (labels.length > 3) return '';
  const [a, b = namespace, c = namespace] = labels;
  if (labels.length < 3 && objects.get(`Service/${b}/${a}`)) return `Service/${b}/${a}`;
  const parent = `Service/${c}/${b}`;
  const isHeadless = (objects.get(parent) as Service | undefined)?.spec?.clusterIP === 'None';
  return labels.length > 1 && isHeadless ? parent : '';
}

/** Returns a function that finds the key of the Service that a call went to, or ''. */
export function calledServices(
  objects: StoredObjects,
): (call: Pick<ObservedCall, 'name' | 'ip'>) => string {
  let byAddress: Map<string, string> | undefined;
  const addresses = (): Map<string, string> =>
    new Map(
      (objects.list('services') as readonly Service[]).flatMap(({ metadata, spec, status }) => {
        const balancers = (status?.loadBalancer?.ingress ?? []).map((i) => i.ip);
        const key = `Service/${metadata?.namespace}/${metadata?.name}`;
        return [spec?.clusterIP, ...balancers].flatMap((ip) => (ip ? [[ip, key] as const] : []));
      }),
    );
  return ({ name, ip }) => {
    if (SERVICE_SUFFIX.test(name)) return serviceNamed(objects, name, '');
    return (byAddress ??= addresses()).get(ip) ?? '';
  };
}
