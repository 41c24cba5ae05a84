import { redirectionsOf } from '../redirects.ts';
import type { Rule } from '../Rule.ts';

export const routeRedirectClosed: Rule<'route'> = {
  id: 'route-redirect-closed',
  of: 'route',
  find: (route) =>
    redirectionsOf(route)
      .filter(
        (r) =>
          r.redirect.scheme === 'https' &&
          !r.listeners.some((l) => /^(?:HTTPS|TLS)$/.test(l.protocol)),
      )
      .map(({ rule, field, attachment }) => ({
        field: [...field, 'scheme'],
        other: `Gateway/${attachment.gateway}`,
        says: {
          en: `**Rule ${rule + 1} redirects to HTTPS,** but the Gateway has no HTTPS listener.`,
          ko: `**${rule + 1}번 규칙이 https로 리다이렉트하지만** Gateway에 HTTPS 리스너가 없습니다.`,
        },
      })),
};
