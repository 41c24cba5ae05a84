import type { AppGatewayApi } from '../../../../protocol/gateways.ts';
import { rowKey } from '../../../../protocol/gateways.ts';

/** Returns only what `kubectl get` prints, and the rows and wires that the user's requests have passed. */
export function gatewaySymptoms(all: AppGatewayApi, reached: ReadonlySet<string>): AppGatewayApi {
  const isReached = ({ key }: { readonly key: string }): boolean => reached.has(key);
  return {
    gateways: all.gateways.map((g) => ({
      ...g,
      failure: '',
      listeners: g.listeners.filter(isReached).map((l) => ({ ...l, secrets: [], failure: '' })),
    })),
    routes: all.routes.map((route) => {
      const rules = route.rules.filter(isReached).map((rule) => ({
        ...rule,
        matches: [],
        filters: [],
        backends: rule.backends
          .filter((b) => reached.has(b.service))
          .map((b) => ({ ...b, percent: 100, failure: '' })),
      }));
      const parents = route.parents.flatMap((p) => {
        const listeners = p.listeners.filter((name) => reached.has(rowKey(p.gateway, name)));
        return rules[0] && listeners[0] && !p.failure ? { ...p, listeners } : [];
      });
      return { ...route, rules, parents };
    }),
    grants: all.grants.map((grant) => ({ ...grant, from: [], to: [] })),
  };
}
