import type { Service } from '../../../engine/api/core/service/fields.ts';
import type { Ingress } from '../../../engine/api/networking/ingress/fields.ts';
import type { Cluster } from '../../../engine/Cluster.ts';
import {
  balancerIP,
  entryIP,
  ingressIP,
  isControllerService,
} from '../../../engine/operations/outsideHosts.ts';
import type { OutsideAddress } from '../../../protocol/journey.ts';
import { storedObjects } from '../../simulated/EtcdSource.ts';
import { gatewayAddresses } from '../gateway/gatewayAddresses.ts';
import { gatewayBehind } from '../gateway/gatewayObjects.ts';
import { objectKey } from '../../read/StoredObjects.ts';

const ADDRESSES_MAX = 200;

/** Returns a path that an Ingress rule matches. The rule's own may be a regular expression. */
export function examplePath(path: string): string {
  return path.replace(/[([*$].*/, '') || '/';
}

function addressesOfIngress(i: Ingress, entry: string): readonly string[] {
  const ip = balancerIP(i) ?? entry;
  const rules = (i.spec?.rules ?? []).flatMap(({ host = '', http }) =>
    (http?.paths ?? [{ path: '/' }]).map(
      ({ path = '' }) => `${host.replace('*', 'any') || ip}${examplePath(path)}`,
    ),
  );
  return rules.length > 0 ? rules : [`${ip}/`];
}

const schemeOf = (port = 0): string => (port === 443 ? 'https://' : '');

function addressesOfService(s: Service, entry: string): readonly string[] {
  const ip = balancerIP(s);
  return (s.spec?.ports ?? [])
    .filter((p) => (p.protocol ?? 'TCP') === 'TCP')
    .flatMap(({ port, nodePort }) => [
      ...(ip ? [`${schemeOf(port)}${ip}${port === 80 || port === 443 ? '' : `:${port}`}/`] : []),
      ...(nodePort ? [`${schemeOf(port)}${entry}:${nodePort}/`] : []),
    ]);
}

/** Returns the addresses of Ingresses, routes and Services. Those of controllers and proxies are left out. */
export function outsideAddresses(cluster: Cluster): readonly OutsideAddress[] {
  const objects = storedObjects(cluster);
  const [entry, controller] = [entryIP(cluster), ingressIP(cluster)];
  const ingresses = objects.list('ingresses').flatMap((i) => {
    const all = addressesOfIngress(i as Ingress, controller);
    return all.map((address) => ({ address, object: objectKey(i) }));
  });
  const services = objects
    .list('services')
    .filter((s) => !isControllerService(s as Service) && !gatewayBehind(s))
    .flatMap((s) => {
      const all = addressesOfService(s as Service, entry);
      const isPending = (s as Service).spec?.type === 'LoadBalancer' && !balancerIP(s as Service);
      const pending = isPending && ({ awaitsBalancer: true } as const);
      return all.map((address) => ({ address, object: objectKey(s), ...pending }));
    });
  return [...ingresses, ...gatewayAddresses(objects), ...services].slice(0, ADDRESSES_MAX);
}
