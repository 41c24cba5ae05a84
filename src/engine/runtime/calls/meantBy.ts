import type { StatefulSet } from '../../api/apps/statefulset/fields.ts';
import { shortImageName } from '../../api/core/pod/ownCode.ts';
import type { Service } from '../../api/core/service/fields.ts';
import { hasLabels } from '../../api/helpers/labelSelector.ts';
import type { PodTemplate } from '../../api/helpers/podTemplate.ts';
import { templateOf } from '../../api/helpers/podTemplate.ts';
import type { KubeObject } from '../../api/meta/ObjectMeta.ts';
import type { Ingress } from '../../api/networking/ingress/fields.ts';
import { isMistyped } from '../../api/helpers/isSlip.ts';
import type { Mention } from './mentions.ts';
import { isLocalhost, mentionsOf } from './mentions.ts';
import type { ObjectLookup } from './ObjectLookup.ts';
import { namespacedKey } from './ObjectLookup.ts';
import { isHttp, isServerPort, serverPort } from './protocols.ts';
import { SERVICE_SUFFIX, serviceNamed } from './serviceNamed.ts';

/** The workload that names a host. */
export interface Caller {
  readonly objects: ObjectLookup;
  readonly namespace: string;
  readonly template: PodTemplate;
}

/** What a host that does not resolve plainly means. `object` is its key. */
export type Meant =
  /** A Service, and the host that names it. */
  | { readonly is: 'elsewhere' | 'service'; readonly object: string; readonly host: string }
  /** A workload without a Service, or a StatefulSet whose Pods have no names below this Service. */
  | { readonly is: 'workload' | 'subdomain'; readonly object: string };

const DATABASE_PORTS = new Set(['postgres', 'mysql', 'mssql', 'mongo'].map(serverPort));

const nameOf = (o: KubeObject): string => o.metadata?.name ?? '';
const bare = (name: string): string =>
  name.replace(/^s(?:vc|ervice)[-_]|[-_]?s(?:vc|ervice)$/g, '');
const imagesOf = (w: KubeObject): readonly string[] =>
  (templateOf(w)?.spec?.containers ?? []).map((c) => shortImageName(c.image));

/** Returns whether a Service selects the Pods of a template. */
export function isBehind({ spec }: Service, template: PodTemplate | undefined): boolean {
  const { selector = {} } = spec ?? {};
  return Object.keys(selector).length > 0 && hasLabels(selector, template?.metadata?.labels);
}

/** Returns the one Service of a list; of two, the one that is not headless. */
function oneOf(services: readonly Service[]): Service | undefined {
  const proxied = services.filter((s) => s.spec?.clusterIP !== 'None');
  return [services, proxied].find((list) => list.length === 1)?.[0];
}

/** Returns whether a host is the name of a workload's image, or another word for that server. */
function hasImage(w: KubeObject, name: string): boolean {
  const isServer = (image: string): boolean =>
    serverPort(image) > 0 && [image, `${image}ql`, `${image}db`].includes(name);
  return imagesOf(w).some((image) => image === name || isServer(image));
}

/** Returns the StatefulSet of a host that begins with the name of one of its Pods, and whether it has that Pod. */
export function podOfSet({ objects, namespace }: Caller, host: string) {
  const [pod = '', service, home = namespace, ...more] = host
    .replace(SERVICE_SUFFIX, '')
    .split('.');
  const [, name, ordinal] = /^(.+)-(\d+)$/.exec(pod) ?? [];
  if (name === undefined || service === undefined || more.length > 0) return undefined;
  const set = objects.get(`StatefulSet/${home}/${name}`) as StatefulSet | undefined;
  if (!set) return undefined;
  const { serviceName = '', replicas = 1, ordinals } = set.spec ?? {};
  const exists = Number(ordinal) < (ordinals?.start ?? 0) + replicas;
  const named = `Service/${home}/${serviceName}`;
  let meant: Meant | undefined;
  if (objects.get(named) && serviceName !== service)
    meant = { is: 'service', object: named, host: host.replace(`.${service}`, `.${serviceName}`) };
  else if (!objects.get(named)) meant = { is: 'subdomain', object: namespacedKey(set) };
  return { exists, meant, service: meant ? '' : named };
}

/** Returns the Services of a Namespace that an Ingress names, or a workload that they do not select. */
function namedServices(
  { objects, namespace }: Caller,
  workloads: readonly KubeObject[],
): readonly Service[] {
  const byWorkloads = workloads.flatMap((w) => {
    const template = templateOf(w) ?? {};
    return mentionsOf(objects, namespace, template).flatMap(({ host }) => {
      const service = objects.get(serviceNamed(objects, host, namespace)) as Service | undefined;
      return service && !isBehind(service, template) ? service : [];
    });
  });
  const backends = (objects.list('Ingress', namespace) as readonly Ingress[]).flatMap(
    ({ spec }) => [
      spec?.defaultBackend,
      ...(spec?.rules ?? []).flatMap((rule) => rule.http?.paths?.map((p) => p.backend) ?? []),
    ],
  );
  const byIngresses = backends.flatMap(
    (b) => objects.get(`Service/${namespace}/${b?.service?.name}`) ?? [],
  );
  return [...byWorkloads, ...(byIngresses as Service[])];
}

/** Returns the usual ports of the servers that a mention may be for. Its scheme says most, and its variable's name least. */
function wantedServers({ scheme, port, where }: Mention): readonly number[] {
  if (scheme !== '') return [serverPort(scheme)].filter(isServerPort);
  return (port > 0 ? [port] : where.split('_').map(serverPort)).filter(isServerPort);
}

/** Returns whether a Service may be the server that a mention is for. A bare host is for the same one as a URL with it. */
function mayServe({ objects, namespace, template }: Caller, m: Mention, s: Service): boolean {
  const others = m.port === 0 ? mentionsOf(objects, namespace, template) : [];
  const fullest = others.find(({ host, port }) => host === m.host && port > 0) ?? m;
  const wanted = wantedServers(fullest);
  if (wanted.length === 0) return true;
  const ports = (s.spec?.ports ?? []).flatMap(({ port = 0, targetPort }) => [
    port,
    Number(targetPort),
  ]);
  const images = objects
    .workloads(s.metadata?.namespace ?? '')
    .filter((w) => isBehind(s, templateOf(w)))
    .flatMap(imagesOf);
  const servers = [...ports, ...images.map(serverPort)].filter(isServerPort);
  if (servers.length > 0) return servers.some((server) => wanted.includes(server));
  return fullest.port === 0 || ports.length === 0 || ports.includes(fullest.port);
}

/** Returns the one Service that has a mention's port or image, and whose workload nothing names. */
function unnamedService(
  caller: Caller,
  m: Mention,
  name: string,
  services: readonly Service[],
): Service | undefined {
  const workloads = caller.objects.workloads(caller.namespace);
  const behind = (s: Service) => workloads.filter((w) => isBehind(s, templateOf(w)));
  const usual = m.port || serverPort(m.where);
  const isDatabase = usual === 0 && /(?:^|_)(?:db|database)_?host/i.test(m.where);
  const hasPort = ({ spec }: Service): boolean => {
    // Many programs have the ports of the web, and an open Service is for clients outside.
    if (usual === 80 || usual === 443) return false;
    if (!isDatabase && isHttp(m.scheme, usual) && spec?.type !== 'ClusterIP') return false;
    return (spec?.ports ?? []).some(({ port = 0 }) =>
      isDatabase ? DATABASE_PORTS.has(port) : port === usual,
    );
  };
  const fitting = services
    .filter((s) => behind(s).some((w) => hasPort(s) || nameOf(w) === name || hasImage(w, name)))
    .filter((s) => mayServe(caller, m, s));
  if (fitting.length === 0) return undefined;
  const named = new Set(namedServices(caller, workloads).flatMap(behind));
  return oneOf(fitting.filter((s) => !behind(s).some((w) => named.has(w))));
}

/** Returns what in the cluster is plainly meant by a host that is no Service. */
export function meantBy(caller: Caller, m: Mention): Meant | undefined {
  const { objects, template } = caller;
  const isLocal = isLocalhost(m.host);
  const [name = '', namespace = caller.namespace, ...suffix] = isLocal ? [] : m.host.split('.');
  const all = objects.list('Service', namespace) as readonly Service[];
  const isOwn = (s: Service): boolean => namespace === caller.namespace && isBehind(s, template);
  const services = all.filter((s) => !isOwn(s));
  const named = (s: Service | undefined): Meant | undefined =>
    s && {
      is: 'service',
      object: namespacedKey(s),
      host: nameOf(s) + (isLocal ? '' : m.host.slice(name.length)),
    };
  if (isLocal) {
    const isOwnPort = all.some(
      (s) => isOwn(s) && s.spec?.ports?.some((p) => p.targetPort === m.port),
    );
    return isOwnPort ? undefined : named(unnamedService(caller, m, '', services));
  }
  const [home, second] = objects.servicesNamed(name);
  if (home && !second && mayServe(caller, m, home))
    return {
      is: 'elsewhere',
      object: namespacedKey(home),
      host: [name, home.metadata?.namespace, ...suffix].join('.'),
    };
  const similar = oneOf(
    services
      .filter((s) => isMistyped(name, nameOf(s)) || bare(name) === bare(nameOf(s)))
      .filter((s) => mayServe(caller, m, s)),
  );
  if (similar) return named(similar);
  const lone = objects
    .workloads(namespace)
    .filter((w) => !w.kind?.endsWith('Job') && (nameOf(w) === name || hasImage(w, name)))
    .filter((w) => !isSame(templateOf(w), template) && !all.some((s) => isBehind(s, templateOf(w))))
    .map((w) => ({ key: namespacedKey(w), rank: nameOf(w) === name ? 0 : 1 }))
    .sort((a, b) => a.rank - b.rank || (a.key < b.key ? -1 : 1));
  if (lone[0]) return { is: 'workload', object: lone[0].key };
  return named(unnamedService({ ...caller, namespace }, m, name, services));
}

/** A Pod has the labels of its template, and more. */
function isSame(other: PodTemplate | undefined, own: PodTemplate): boolean {
  const images = (t?: PodTemplate) => t?.spec?.containers?.map((c) => c.image).join();
  return (
    images(other) === images(own) && hasLabels(other?.metadata?.labels ?? {}, own.metadata?.labels)
  );
}
