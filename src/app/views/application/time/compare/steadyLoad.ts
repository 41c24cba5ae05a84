import type { Service } from '../../../../../engine/api/core/service/fields.ts';
import { parseKey } from '../../../../../protocol/keys.ts';
import { clamp } from '../../../../base/kit/geometry.ts';
import { selects, storedKey } from './clusterObjects.ts';
import type { Edit, Version } from './Edit.ts';

/** The name of the Pod that sends the requests. */
export const CLIENT = 'compare-client';
const PER_SECOND = { least: 2, most: 20 };
/** A long run lowers its rate to stay near this number of requests. */
const REQUESTS = 1200;

/** TLS, databases and brokers. Every HTTP request to them would fail, whatever the edit. */
export const OTHER_PROTOCOLS = new Set([
  443, 1433, 3306, 5432, 5672, 6379, 8443, 9092, 11_211, 27_017,
]);

/** Returns the Services beside the subject in a version, headless ones last, with the port to call. */
function servicesIn(version: Version, { subject, inventory, applied }: Edit) {
  const all = [
    ...version.values(),
    ...inventory.objects.filter((each) => !applied.has(storedKey(each))),
  ];
  const services = all.filter(
    ({ kind, metadata }) =>
      kind === 'Service' && metadata?.namespace === parseKey(subject).namespace,
  ) as Service[];
  const rank = ({ spec }: Service): number => Number(spec?.clusterIP === 'None');
  return new Map(
    services
      .sort((a, b) => rank(a) - rank(b))
      .flatMap((service) => {
        const { port, targetPort } =
          service.spec?.ports?.find(
            (each) => (each.protocol ?? 'TCP') === 'TCP' && !OTHER_PROTOCOLS.has(each.port!),
          ) ?? {};
        // Nothing translates the port of a headless Service.
        const called = rank(service) > 0 && typeof targetPort === 'number' ? targetPort : port;
        const isOwn = selects(service, version.get(subject)!);
        return called ? [[storedKey(service), { port: called, isOwn }] as const] : [];
      }),
  );
}

/** Returns the client Pod. It prefers the control plane, so that it survives the loss of a worker. */
function clientPod(namespace: string): object {
  const matchExpressions = [{ key: 'node-role.kubernetes.io/control-plane', operator: 'Exists' }];
  const preferred = [{ weight: 100, preference: { matchExpressions } }];
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: CLIENT, namespace },
    spec: {
      affinity: { nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution: preferred } },
      tolerations: matchExpressions,
      containers: [{ name: 'client', image: 'busybox:1.36', command: ['sleep', '86400'] }],
    },
  };
}

/** Returns whether a namespace could reject the client, or count it against the workload. */
function isRestricted(namespace: string, { inventory, edited }: Edit): boolean {
  return [...inventory.objects, ...edited.values()].some(({ kind, metadata }) =>
    kind === 'Namespace'
      ? metadata?.name === namespace && metadata.labels?.['pod-security.kubernetes.io/enforce']
      : (kind === 'ResourceQuota' || kind === 'LimitRange') && metadata?.namespace === namespace,
  );
}

/** A Service that the edit points at other Pods is not meant to reach these. */
function selectsAnother(key: string, { edited, inventory, applied }: Edit): boolean {
  const others = inventory.objects.filter(
    (each) => !each.metadata?.ownerReferences && !applied.has(storedKey(each)),
  );
  const all = [...edited.values(), ...others];
  const service = all.find((each) => storedKey(each) === key)!;
  return all.some((each) => selects(service, each));
}

/** Returns the requests that both runs get, if both have a Service that selects the Pods of either. */
export function steadyLoad(edit: Edit, seconds: number) {
  const [before, after] = [servicesIn(edit.applied, edit), servicesIn(edit.edited, edit)];
  const shared = [...before.keys()].filter((key) => after.has(key));
  const service =
    shared.find((key) => before.get(key)!.isOwn && after.get(key)!.isOwn) ??
    shared.find((key) => after.get(key)!.isOwn) ??
    shared.find((key) => before.get(key)!.isOwn && !selectsAnother(key, edit));
  if (!service) return undefined;
  const { name, namespace } = parseKey(service);
  const home = isRestricted(namespace, edit) ? CLIENT : namespace;
  const homes =
    home === namespace ? [] : [{ apiVersion: 'v1', kind: 'Namespace', metadata: { name: home } }];
  return {
    host: home === namespace ? name : `${name}.${namespace}`,
    /** One port, or that of each version. */
    ports: [...new Set([before.get(service)!.port, after.get(service)!.port])],
    perSecond: clamp(Math.floor(REQUESTS / seconds), PER_SECOND.least, PER_SECOND.most),
    client: { name: CLIENT, namespace: home, objects: [...homes, clientPod(home)] },
  };
}
