import type { Service } from '../../api/core/service/fields.ts';
import { isMistyped } from '../../api/helpers/isSlip.ts';
import type { PodTemplate } from '../../api/helpers/podTemplate.ts';
import { PLACEHOLDER } from './hostsIn.ts';
import type { Caller, Meant } from './meantBy.ts';
import { isBehind, meantBy, podOfSet } from './meantBy.ts';
import type { Mention } from './mentions.ts';
import { isLocalhost, mentionsOf } from './mentions.ts';
import type { ObjectLookup } from './ObjectLookup.ts';
import { SERVICE_SUFFIX, serviceNamed } from './serviceNamed.ts';
import { withoutPeers } from './withoutPeers.ts';

/** A host of the cluster that a Pod names. */
export interface NamedHost extends Mention {
  /** The key of its Service; '' if there is none. */
  readonly service: string;
  readonly meant?: Meant | undefined;
  /** The port on which a stand-in calls it, and the diagnosis judges that call; 0 if it is not called. */
  readonly calledPort: number;
}

/** Returns whether only the cluster's DNS could resolve a name. */
function isInternal(objects: ObjectLookup, host: string): boolean {
  const [name = '', namespace, ...more] = host.split('.');
  if (namespace === undefined || isLocalhost(host) || SERVICE_SUFFIX.test(host)) return true;
  if (more.length > 0) return false;
  return (
    objects.get(`Namespace/${namespace}`) !== undefined ||
    objects.servicesNamed(name).some((s) => isMistyped(namespace, s.metadata?.namespace ?? ''))
  );
}

/** Returns the ports on which a client reaches the Pods of a Service over TCP. */
function tcpPorts({ spec }: Service): readonly number[] {
  return (spec?.ports ?? []).flatMap(({ protocol, port = 0, targetPort }) => {
    if (protocol !== 'TCP') return [];
    return spec?.clusterIP === 'None' && typeof targetPort === 'number' ? targetPort : port;
  });
}

function toService({ objects, namespace, template }: Caller, m: Mention, key: string): NamedHost {
  const service = objects.get(key) as Service;
  const { type, selector, ports = [] } = service.spec ?? {};
  const offered = tcpPorts(service);
  const other = m.otherPorts?.find((p) => offered.includes(p));
  const port = offered.includes(m.port) ? m.port : (other ?? m.port);
  const isOwn = service.metadata?.namespace === namespace && isBehind(service, template);
  const isOutside = type === 'ExternalName' || Object.keys(selector ?? {}).length === 0;
  const isDatagram =
    m.scheme === 'udp' ||
    (!offered.includes(port) && ports.some((p) => p.port === port && p.protocol !== 'TCP'));
  const calledPort = isOwn || isOutside || isDatagram ? 0 : port || (offered[0] ?? 0);
  return { ...m, port, service: key, calledPort };
}

function unresolved({ objects }: Caller, m: Mention, meant: Meant | undefined): NamedHost {
  const [usual = 80] =
    meant && 'host' in meant ? tcpPorts(objects.get(meant.object) as Service) : [];
  const isUnfilled = m.how === 'env' && PLACEHOLDER.test(m.host);
  const isCalled =
    (meant ?? m.misread) !== undefined || isUnfilled || m.how === 'annotation' || m.how === 'image';
  return { ...m, service: '', meant, calledPort: isCalled ? m.port || usual : 0 };
}

/**
 * Decides whether a host is called: for stand-ins and for the diagnosis. A Service is called, unless
 * it is the caller's own or leads outside. Another name of the cluster is called only if something
 * is plainly meant, or if it is a placeholder. Returns nothing for a word that is no host of the cluster.
 */
export function judgeHost(caller: Caller, m: Mention): NamedHost | undefined {
  const { objects, namespace } = caller;
  if (m.misread === 'spaces') return unresolved(caller, m, undefined);
  const pod = podOfSet(caller, m.host);
  if (pod?.meant) return unresolved(caller, m, pod.meant);
  const service = pod?.service ?? serviceNamed(objects, m.host, namespace);
  if (service !== '') {
    const named = toService(caller, m, service);
    return pod?.exists === false ? { ...named, calledPort: 0 } : named;
  }
  return m.certain && isInternal(objects, m.host)
    ? unresolved(caller, m, meantBy(caller, m))
    : undefined;
}

/** Judges all hosts in a Pod's configuration. */
export function judgeHosts(caller: Caller, mentions: readonly Mention[]): readonly NamedHost[] {
  return withoutPeers(
    caller,
    mentions.flatMap((m) => judgeHost(caller, m) ?? []),
  );
}

/** Returns the hosts of the cluster that a Pod or its template names. */
export function namedHosts(
  objects: ObjectLookup,
  namespace: string,
  template: PodTemplate,
): readonly NamedHost[] {
  return judgeHosts({ objects, namespace, template }, mentionsOf(objects, namespace, template));
}
