import { objectKey } from '../../../read/StoredObjects.ts';
import { droppingPolicy, hasAddress } from '../policies.ts';
import { forwardsOf, proxiesOf, proxyLog } from '../requests/forwards.ts';
import { endpointsOf, serverAt } from '../requests/tryPage.ts';
import type { Rule } from '../Rule.ts';
import { allowedInstead } from './policyDropsCall.ts';

/** A policy would drop the connections of an Ingress controller or a Gateway to a backend. */
export const policyDropsProxy: Rule<'ingress' | 'route'> = {
  id: 'policy-drops-proxy',
  of: ['ingress', 'route'],
  find(entrance) {
    const { evidence, object, name } = entrance;
    const from = proxiesOf(entrance)
      .flatMap(({ pods }) => pods)
      .find(hasAddress);
    if (!from || from.spec?.hostNetwork) return [];
    const endpoints = forwardsOf(entrance)
      .flatMap(({ service, target }) => endpointsOf(service, target))
      .filter((endpoint) => serverAt(endpoint) && !endpoint.pod.spec?.hostNetwork);
    return endpoints.flatMap(({ workload: w, pod: to, port }) =>
      (['egress', 'ingress'] as const).flatMap((direction) => {
        const dropping = (dport: number) =>
          droppingPolicy(evidence, { from, to, protocol: 'tcp', dport }, direction);
        const policy = dropping(port);
        if (!policy) return [];
        const { en, ko } = allowedInstead(policy, direction, { port }, dropping);
        return {
          object: objectKey(policy),
          field: ['spec', direction],
          identity: `${objectKey(policy)} ${direction} ${w.key}`,
          at: w.key,
          other: entrance.key,
          symptom: proxyLog(entrance),
          says: {
            en: `**Requests from the ${object.kind} ${name} to ${w.name} are dropped:** ${en}.`,
            ko: `**${object.kind} ${name}에서 ${w.name}[으로/로] 가는 요청이 차단됩니다.** ${ko}.`,
          },
          breaks: [],
        };
      }),
    );
  },
};
