import type { Application } from '../../../../protocol/application.ts';
import { parseKey } from '../../../../protocol/keys.ts';
import type { SendOrder } from '../../../../protocol/orders.ts';

/** The fields that are read of Services and Pods. */
interface Addressed {
  readonly metadata: { readonly uid: string };
  readonly spec?: { readonly clusterIP?: string };
  readonly status?: { readonly podIP?: string };
}

/** Reads one Service with its Ingresses, its workloads and their addresses. Without a key, it is the first in `default`. */
export async function readService(order: SendOrder, key: string | undefined): Promise<Application> {
  const name = key ? parseKey(key).namespace : 'default';
  const { facts } = await order({ ask: 'application', open: [name], known: 0 });
  const namespace = facts?.namespaces.find((one) => one.name === name);
  const service = namespace?.services.find((one) => (key ? one.key === key : one.uid));
  if (!namespace || !service)
    throw new Error(key ? `there is no ${key}` : 'the namespace default has no Service to show');
  const { objects } = await order({ ask: 'inventory', kinds: ['Service', 'Pod'] });
  const addresses = new Map(
    (objects as unknown as Addressed[]).map(({ metadata, spec, status }) => [
      metadata.uid,
      spec?.clusterIP ?? status?.podIP,
    ]),
  );
  const withAddress = <T extends { uid: string }>(thing: T) => ({
    ...thing,
    address: addresses.get(thing.uid),
  });
  const entrances = namespace.entrances
    .map((one) => ({ ...one, routes: one.routes.filter((route) => route.service === service.key) }))
    .filter(({ routes }) => routes.length > 0);
  const workloads = namespace.workloads
    .filter((one) => service.workloads.includes(one.key))
    .map((one) => ({ ...one, uses: [], pods: one.pods.map(withAddress) }));
  const { gatewayApi: _, ...rest } = namespace;
  return {
    namespaces: [{ ...rest, entrances, services: [withAddress(service)], workloads, shelf: [] }],
    calls: [],
  };
}
