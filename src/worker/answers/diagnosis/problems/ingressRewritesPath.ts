import { routeOf } from '../../../../engine/addons/ingress/routeOf.ts';
import type { Ingress } from '../../../../engine/api/networking/ingress/fields.ts';
import {
  annotationField,
  annotationOf,
  NGINX_CONTROLLER,
} from '../../../../engine/api/networking/ingress/nginxAnnotations.ts';
import type { IngressClass } from '../../../../engine/api/networking/ingressclass/fields.ts';
import { splitTarget } from '../../../../engine/network/sockets/requestTarget.ts';
import type { IngressSubject } from '../IngressSubject.ts';
import { forwardsOf } from '../requests/forwards.ts';
import { endpointsOf, tryPage } from '../requests/tryPage.ts';
import type { Fault, Rule } from '../Rule.ts';
import { code } from '../wording.ts';

/** A link to another file of the same site. */
const LINK = /\b(?:href|src)=["']?(?:\.\/)?([\w/-]{1,200}\.[\w.]{1,40})/g;
const LINKS_MAX = 10;

/** Returns the requests for the files that the backends have, and to which their pages link. */
function linkedPages(ingress: IngressSubject) {
  return forwardsOf(ingress).flatMap((forward) => {
    const { service, target, host, asked } = forward;
    return endpointsOf(service, target).flatMap((endpoint) => {
      const { body = '', file } = tryPage(endpoint, forward)?.outcome ?? {};
      return [...body.matchAll(LINK)].slice(0, LINKS_MAX).flatMap(([, link = '']) => {
        const own = tryPage(endpoint, { host, path: link.replace(/^\/?/, '/') })?.outcome;
        const path = link.startsWith('/') ? link : asked.replace(/\/?$/, '/') + link;
        return own?.status === 200 && own.file !== file ? { host, path } : [];
      });
    });
  });
}

/** Counts the capture groups of a regular expression, including the named ones. */
function groupCount(path: string): number {
  return path.replace(/\\.|\[[^\]]*\]/g, '_').match(/\((?!\?)|\(\?P?[<']\w/g)?.length ?? 0;
}

/** The target is meant to keep a part of the request, but a path captures none of its groups. */
function missingGroup(
  { evidence, object, key, className }: IngressSubject,
  target: string,
): Fault | undefined {
  const first = Math.min(...[...target.matchAll(/\$([1-9])/g)].map(([, n]) => Number(n)));
  if (first === Infinity) return undefined;
  const controller = evidence.get<IngressClass>(`IngressClass/${className}`)?.spec?.controller;
  if (controller !== NGINX_CONTROLLER) return undefined;
  const lacking = (object.spec?.rules ?? []).flatMap(({ http }, i) =>
    (http?.paths ?? []).flatMap(({ path = '/', pathType }, j) => {
      const isOnePage = pathType === 'Exact' || path.endsWith('$');
      const field = ['spec', 'rules', i, 'http', 'paths', j, 'path'];
      return isOnePage || groupCount(path) >= first ? [] : { path, field };
    }),
  );
  if (!lacking[0]) return undefined;
  const [group, path, rewritten] = [
    `$${first}`,
    lacking[0].path,
    target.replace(/\$\d/g, '') || '/',
  ].map((text) => code(text));
  return {
    field: annotationField('rewrite-target'),
    says: {
      en: `**\`rewrite-target\` uses ${group}, but the path ${path} has no such capture group,** so all its requests go to ${rewritten}. Add the group, or remove the annotation.`,
      ko: `**\`rewrite-target\`의 ${group}에 해당하는 캡처 그룹이 ${path} 경로에 없어** 요청이 모두 ${rewritten} 경로로 바뀝니다. 그룹을 추가하거나 어노테이션을 지우세요.`,
    },
    counterparts: lacking.map(({ field }) => ({ object: key, field })),
    breaks: [],
  };
}

/**
 * `rewrite-target` discards the rest of a path. That does no harm to a backend with one page, so it
 * counts only for a missing group, or a request that was sent or that a browser would send next.
 */
export const ingressRewritesPath: Rule<'ingress'> = {
  id: 'ingress-rewrites-path',
  of: 'ingress',
  tone: 'amber',
  find(ingress) {
    const { evidence, object, key, namespace } = ingress;
    const target = annotationOf(object, 'rewrite-target');
    if (target === undefined) return [];
    const missing = missingGroup(ingress, target);
    if (missing) return [missing];
    const sent = evidence.ask('rewritten', (deciders) => deciders.lastRequests().rewritten);
    const all = evidence.list<Ingress>('Ingress', namespace);
    for (const page of [...linkedPages(ingress), ...(sent ? [sent] : [])]) {
      const [path] = splitTarget(page.path);
      const [route, above] = [path, path.replace(/[^/]+\/?$/, '')].map((each) =>
        routeOf(all, page.host, each),
      );
      const { rewritten = path } = route ?? {};
      const isLost =
        path !== '/' &&
        rewritten !== path &&
        above?.backend === route?.backend &&
        above?.rewritten === rewritten;
      if (!isLost || `Ingress/${route?.ingress}` !== key) continue;
      const says = {
        en: `**\`rewrite-target\` turns every path of the rule into ${code(rewritten)},** including ${code(path)}. Capture the rest of the path with \`(/|$)(.*)\` and use \`/$2\`, or remove the annotation.`,
        ko: `**\`rewrite-target\` 때문에 이 규칙의 경로는 모두 ${code(rewritten)} 경로로 바뀝니다.** ${code(path)}도 마찬가지입니다. 나머지 경로를 \`(/|$)(.*)\`로 캡처해 \`/$2\`로 넘기거나 어노테이션을 지우세요.`,
      };
      return [{ field: annotationField('rewrite-target'), says, breaks: [] }];
    }
    return [];
  },
};
