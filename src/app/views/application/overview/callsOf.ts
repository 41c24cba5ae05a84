import type { Application, AppNamespace } from '../../../../protocol/application.ts';
import type { Setting } from '../diagram/layout/Drawing.ts';
import { nameInKey } from '../diagram/layout/keys.ts';
import { shownCalls } from '../diagram/layout/spoken.ts';
import { symptomsOf } from '../diagram/layout/symptoms.ts';
import { isOpenToOutside } from '../diagram/layout/units.ts';
import { BROWSER } from '../Places.ts';
import type { Call } from './Graph.ts';

function waysIn({ entrances, services, gatewayApi }: AppNamespace, isHidden: boolean): Call[] {
  const ends = [
    ...entrances.map(({ key, controller }) => [key, controller !== ''] as const),
    ...(gatewayApi?.gateways ?? []).map(({ key, address }) => [key, address !== ''] as const),
    ...services
      .filter(isOpenToOutside)
      .map(({ key, outside }) => [key, outside.length > 0] as const),
  ];
  return ends.map(([to, works]) => ({ from: BROWSER, to, isSolid: works || isHidden }));
}

/** Returns where Ingresses, routes and Services pass a request on. */
function forwarded({ entrances, services, gatewayApi }: AppNamespace): Call[] {
  const leads = (from: string, keys: readonly string[]): Call[] =>
    keys.filter(nameInKey).map((to) => ({ from, to, isSolid: true }));
  return [
    ...entrances.flatMap(({ key, routes }) =>
      leads(
        key,
        routes.map(({ service }) => service),
      ),
    ),
    ...(gatewayApi?.routes ?? []).flatMap(({ key, parents, rules }) => {
      const backends = rules.flatMap((rule) => rule.backends.map(({ service }) => service));
      return [key, ...parents.map(({ gateway }) => gateway)].flatMap((from) =>
        leads(from, backends),
      );
    }),
    ...services.flatMap(({ key, workloads }) => leads(key, workloads)),
  ];
}

/** Returns all calls of a state. While causes are hidden, only those that got through count. */
export function callsOf({ namespaces, calls }: Application, reached: Setting['reached']): Call[] {
  const gotThrough = ({ from, to }: Call): boolean =>
    !reached || (reached.has(to) && reached.has(from));
  return [
    ...namespaces.flatMap((ns) => waysIn(ns, reached !== undefined)),
    ...namespaces
      .flatMap((ns) => forwarded(reached ? symptomsOf(ns, reached) : ns))
      .filter(gotThrough),
    ...shownCalls({ calls, reached })
      .filter(({ missing }) => missing?.isCalled !== false)
      .map(({ from, service, first, dropped, namedIn }) => ({
        from,
        to: service,
        isSolid: first > 0,
        isBlocked: dropped !== undefined,
        namedIn,
      })),
  ];
}
