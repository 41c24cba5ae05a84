import type { Service } from '../../api/core/service/fields.ts';
import { type PodTemplate, templateOf } from '../../api/helpers/podTemplate.ts';
import type { Caller } from './meantBy.ts';
import { isBehind } from './meantBy.ts';
import type { Mention } from './mentions.ts';
import { containersOf, source } from './podSources.ts';
import { isServerPort } from './protocols.ts';

/** A host with the key of its Service, or ''. */
type Host = Mention & { readonly service: string };

/** A shorter list is that of one application, whose parts do call each other. */
const LISTED_MIN = 4;

/** Returns whether a variable comes from `envFrom`, and is not chosen by its name. */
function isTakenWhole(
  { spec = {} }: PodTemplate,
  { how, holder, container, where }: Host,
): boolean {
  if (how !== 'env' || holder === '') return false;
  const own = containersOf(spec).find((c) => c.container.name === container)?.container;
  return !own?.env?.some(({ name }) => name === where);
}

function isShared({ objects, namespace }: Caller, holder: string): boolean {
  const takers = objects.workloads(namespace).filter((workload) =>
    containersOf(templateOf(workload)?.spec ?? {})
      .flatMap(({ container }) => container.envFrom ?? [])
      .flatMap(({ configMapRef, secretRef }) => [
        ...source('ConfigMap', namespace, configMapRef),
        ...source('Secret', namespace, secretRef),
      ])
      .some(({ object }) => object === holder),
  );
  return takers.length > 1;
}

/**
 * Leaves out the addresses that a workload only gets along with its own. A ConfigMap or Secret that several
 * workloads take whole, and that lists the caller among many applications, says where the Services are, and not which of them it calls.
 * A database or a queue in such a list stays, unless the caller is one itself.
 */
export function withoutPeers<T extends Host>(caller: Caller, hosts: readonly T[]): readonly T[] {
  const { objects, namespace, template } = caller;
  const listed = hosts.filter((host) => host.service !== '' && isTakenWhole(template, host));
  const serviceOf = ({ service }: Host) => objects.get(service) as Service;
  const isServer = (host: Host): boolean =>
    serviceOf(host).spec?.ports?.some(({ port = 0 }) => isServerPort(port)) ?? false;
  const isLong = ({ holder }: Host): boolean => {
    const applications = hosts.filter(
      (host) => host.holder === holder && host.service !== '' && !isServer(host),
    );
    return new Set(applications.map(({ service }) => service)).size >= LISTED_MIN;
  };
  const peers = listed
    .filter((own) => own.service.startsWith(`Service/${namespace}/`))
    .filter((own) => isBehind(serviceOf(own), template) && isShared(caller, own.holder))
    .filter((own) => isServer(own) || isLong(own))
    .flatMap((own) =>
      listed.filter((host) => host.holder === own.holder && (isServer(own) || !isServer(host))),
    );
  return hosts.filter((host) => !peers.includes(host));
}
