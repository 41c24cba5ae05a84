import { isWildcardOf, routeOf } from '../../../../engine/addons/ingress/routeOf.ts';
import type { Ingress } from '../../../../engine/api/networking/ingress/fields.ts';
import { goTo } from '../actions.ts';
import type { Rule } from '../Rule.ts';
import { code } from '../wording.ts';

/** A controller had no rule for a request, and still has none. */
export const ingressNoRule: Rule<'ingress'> = {
  id: 'ingress-no-rule',
  of: 'ingress',
  tone: 'amber',
  find(ingress) {
    const { evidence, object } = ingress;
    const request = evidence.lastUnrouted();
    if (!request || ingress.controllers.length === 0) return [];
    const { host, path } = request;
    const all = evidence
      .list('Namespace')
      .flatMap((n) => evidence.list<Ingress>('Ingress', n.metadata?.name));
    if (routeOf(all, host, path)) return [];
    const serves = ({ spec }: Ingress) =>
      spec?.rules?.some(({ host: own = host }) => own === host || isWildcardOf(own, host));
    const isKnown = all.some(serves);
    if (isKnown && !serves(object)) return [];
    const what = code(isKnown ? path : host);
    const says = {
      en: `**No rule matches ${isKnown ? '' : 'the host '}${what},** so the controller returns 404.`,
      ko: `**${isKnown ? '' : '호스트 '}${what}에 맞는 규칙이 없어** 컨트롤러가 404로 응답합니다.`,
    };
    const action = goTo('Go to the rules', '규칙으로 가기');
    return [{ field: ['spec', 'rules'], says, action, identity: '' }];
  },
};
