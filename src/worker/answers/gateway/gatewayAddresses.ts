import { attachmentsOf } from '../../../engine/addons/gateway/rules/attachments.ts';
import type { Gateway, HTTPRoute, Listener } from '../../../engine/api/gateway/fields.ts';
import type { OutsideAddress } from '../../../protocol/journey.ts';
import type { StoredObjects } from '../../read/StoredObjects.ts';
import { objectKey } from '../../read/StoredObjects.ts';
import { listed, storedGatewayObjects } from './gatewayObjects.ts';

const ROUTES_MAX = 100;

function originOf({ status }: Gateway, { protocol, port }: Listener, hostname: string): string[] {
  const ip = status?.addresses?.[0]?.value;
  const isTls = protocol === 'HTTPS';
  const host = hostname.replace('*', 'any') || ip;
  return ip
    ? [`${isTls ? 'https://' : ''}${host}${port === (isTls ? 443 : 80) ? '' : `:${port}`}`]
    : [];
}

/** Returns the paths of the matches that a browser can meet; else `/`. */
function pathsOf({ spec }: HTTPRoute): readonly string[] {
  const paths = (spec.rules ?? [])
    .flatMap((rule) => rule.matches ?? [])
    .filter((m) => !m.headers?.length && (m.method ?? 'GET') === 'GET')
    .map(({ path, queryParams = [] }) => {
      const query = queryParams.map((q) => [q.name, q.value].map(encodeURIComponent).join('='));
      return path.value + (query[0] ? `?${query.join('&')}` : '');
    });
  return paths.length > 0 ? paths : ['/'];
}

/** Returns the addresses of the attached routes, each for its route and for its Gateway. */
export function gatewayAddresses(stored: StoredObjects): readonly OutsideAddress[] {
  const objects = storedGatewayObjects(stored);
  const routes = listed<HTTPRoute>(stored, 'httproutes').slice(0, ROUTES_MAX);
  const routed = routes.flatMap((route) =>
    attachmentsOf(route, objects).flatMap(({ gateway: key, listeners }) => {
      const gateway = objects.gateway(key)!;
      const origins = listeners.flatMap(({ name, hostnames }) => {
        const listener = gateway.spec.listeners.find((l) => l.name === name)!;
        return hostnames.flatMap((hostname) => originOf(gateway, listener, hostname));
      });
      const all = origins.flatMap((origin) => pathsOf(route).map((path) => origin + path));
      return [objectKey(route), objectKey(gateway)].flatMap((object) =>
        all.map((address) => ({ address, object })),
      );
    }),
  );
  const bare = listed<Gateway>(stored, 'gateways')
    .filter((g) => !routed.some((a) => a.object === objectKey(g)))
    .flatMap((g) =>
      g.spec.listeners
        .flatMap((l) => originOf(g, l, l.hostname ?? ''))
        .map((origin) => ({ address: `${origin}/`, object: objectKey(g) })),
    );
  return [...routed, ...bare];
}
