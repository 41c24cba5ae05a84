import { attachmentsOf } from '../../../../engine/addons/gateway/rules/attachments.ts';
import { redirectLocation } from '../../../../engine/addons/gateway/rules/filters.ts';
import {
  candidatesOf,
  mismatchOf,
  rankOf,
} from '../../../../engine/addons/gateway/rules/matching.ts';
import type { HTTPRoute } from '../../../../engine/api/gateway/fields.ts';
import { unmodelledInRoute } from '../../../../engine/api/gateway/unmodelled.ts';
import { hasController } from '../../gateway/reportedStatus.ts';
import { setField } from '../actions.ts';
import type { RouteSubject } from '../GatewaySubject.ts';
import type { Redirection } from '../redirects.ts';
import { redirectionsOf } from '../redirects.ts';
import type { Action, Rule } from '../Rule.ts';
import { only } from '../similarName.ts';
import { code } from '../wording.ts';

/** Every controller must redirect in the same way, so the Gateways of any are judged. */
const servesOf = ({ evidence }: RouteSubject) => (evidence.isReal ? hasController : undefined);

const routesAt = ({ evidence }: RouteSubject, { attachment }: Redirection) =>
  evidence.tagged<HTTPRoute>(`parent Gateway/${attachment.gateway}`);

/** In a real cluster, a route that may not be read or is not modelled may take the requests. */
function hasUnknownRival(subject: RouteSubject, r: Redirection): boolean {
  const { evidence } = subject;
  if (!evidence.isReal) return false;
  const isShared = (r.listener.allowedRoutes?.namespaces?.from ?? 'Same') !== 'Same';
  if (isShared && evidence.hides('HTTPRoute')) return true;
  return routesAt(subject, r).some((route) => unmodelledInRoute(route).length > 0);
}

/** Returns the matches of all routes at a redirect's listener. */
function rivalsOf(subject: RouteSubject, r: Redirection) {
  const { attachment, listener } = r;
  return routesAt(subject, r).flatMap((route) =>
    attachmentsOf(route, subject.objects, servesOf(subject))
      .flatMap((a) => (a.gateway === attachment.gateway ? a.listeners : []))
      .flatMap((l) => (l.name === listener.name ? l.hostnames : []))
      .flatMap((hostname) => candidatesOf(route, hostname)),
  );
}

/** Returns whether a request that the rule wins is sent to its own address. */
function isLoop(route: RouteSubject, r: Redirection): boolean {
  const host = r.hostname.replace('*', 'any') || 'any';
  // A client can send other headers the next time, and a proxy before the Gateway can add them.
  const matches = candidatesOf(route.object, r.hostname).filter(
    (c) => c.rule === r.rule && c.headers.length === 0,
  );
  return matches.some((own) => {
    const path = own.path || '/';
    const origin = {
      scheme: r.listener.protocol.toLowerCase(),
      host,
      port: r.listener.port,
      prefix: own.path,
    };
    if (redirectLocation(r.redirect, path, origin) !== redirectLocation({}, path, origin))
      return false;
    const query = new Map(own.query.map(({ name, value }) => [name, value]));
    const request = { host, path, method: own.method ?? 'GET', headers: new Map(), query };
    return !rivalsOf(route, r).some((c) => !mismatchOf(c, request) && rankOf(c) < rankOf(own));
  });
}

/** Leaves the HTTPS listener to other routes. */
function onlyHttp({ object, key }: RouteSubject, r: Redirection): Action | undefined {
  const { parentRef, listeners } = r.attachment;
  const name = only(
    r.listeners.filter((l) => l.protocol === 'HTTP' && listeners.some((a) => a.name === l.name)),
  )?.name;
  if (name === undefined || r.listener.protocol !== 'HTTPS' || object.spec.rules!.length > 1)
    return undefined;
  const path = ['spec', 'parentRefs', object.spec.parentRefs!.indexOf(parentRef), 'sectionName'];
  return setField(
    { en: `Redirect only at ${name}`, ko: `${name}에서만 리다이렉트하기` },
    key,
    path,
    name,
  );
}

export const routeRedirectLoop: Rule<'route'> = {
  id: 'route-redirect-loop',
  of: 'route',
  find: (route) =>
    redirectionsOf(route, servesOf(route))
      .filter((r) => isLoop(route, r) && !hasUnknownRival(route, r))
      .map((r) => ({
        field: r.field,
        says: {
          en: `**Rule ${r.rule + 1} redirects to itself** on the listener ${code(r.listener.name)}, causing a redirect loop.`,
          ko: `**${r.rule + 1}번 규칙이 ${code(r.listener.name)} 리스너에서 같은 주소로 리다이렉트합니다.** 어떤 요청도 페이지를 받지 못합니다.`,
        },
        action: onlyHttp(route, r),
      })),
};
