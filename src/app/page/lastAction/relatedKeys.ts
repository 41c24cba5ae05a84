import { selects } from '../../../engine/api/helpers/labelSelector.ts';
import { parseKey } from '../../../protocol/keys.ts';
import type { Action } from './readAction.ts';
import type { Details } from './readDetails.ts';
import { podOf, workloadIn } from './readDetails.ts';

/** Returns the keys of the Services whose names a command in a Pod has looked up. */
export function lookedUp(
  { changes, keys: [pod = ''] }: Action,
  { application }: Details,
): string[] {
  const { query } = changes.find((command) => command.do === 'request') ?? {};
  const [program = '', ...words] = [query?.['command'] ?? []].flat();
  if (!['nslookup', 'dig', 'host'].includes(program)) return [];
  const hosts = words.map((word) => word.split('.'));
  const own = parseKey(pod).namespace;
  return application.namespaces.flatMap(({ name: namespace, services }) =>
    services
      .filter(({ name }) =>
        hosts.some(([first, second = own]) => first === name && second === namespace),
      )
      .map(({ key }) => key),
  );
}

/** Returns the keys of the Pods that a workload's affinity or anti-affinity selects. */
function neighbors(key: string, details: Details): string[] {
  const { podAffinity, podAntiAffinity } = podOf(key, details)?.spec?.affinity ?? {};
  const terms = [podAffinity, podAntiAffinity].flatMap((one) => [
    ...(one?.requiredDuringSchedulingIgnoredDuringExecution ?? []),
    ...(one?.preferredDuringSchedulingIgnoredDuringExecution ?? []).flatMap(
      (preferred) => preferred.podAffinityTerm ?? [],
    ),
  ]);
  const { namespace } = parseKey(key);
  return [...details.pods]
    .filter(
      ([, { metadata }]) =>
        metadata?.namespace === namespace &&
        terms.some(({ labelSelector }) => selects(labelSelector, metadata.labels)),
    )
    .map(([pod]) => pod);
}

/** Returns the keys of the ConfigMaps and Secrets that an action has given to a workload. */
function given(key: string, { changes }: Action, { application }: Details): string[] {
  const sent = JSON.stringify(changes);
  const used = workloadIn(application, key)?.uses.map(({ object }) => object) ?? [];
  const refersToAny = /"(?:configMap|secret)(?:KeyRef|Ref)?":/.test(sent);
  return refersToAny ? used.filter((object) => sent.includes(`"${parseKey(object).name}"`)) : [];
}

/** Returns the keys of what an action refers to without changing it. */
export function relatedKeys(action: Action, details: Details): string[] {
  const own = action.keys.flatMap((key) => [
    ...neighbors(key, details),
    ...given(key, action, details),
  ]);
  return [...lookedUp(action, details), ...own];
}
