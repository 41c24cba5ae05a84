import { hasLabels } from '../../../../engine/api/helpers/labelSelector.ts';
import { setField } from '../actions.ts';
import { isRefusing } from '../requests/isRefusing.ts';
import type { Endpoint } from '../requests/tryPage.ts';
import { endpointsOf, serverAt } from '../requests/tryPage.ts';
import type { Action, Rule } from '../Rule.ts';
import type { ServiceSubject } from '../ServiceSubject.ts';
import { declaredInstead, targetPorts } from '../targetPorts.ts';
import { plain } from '../wording.ts';
import { isReady } from '../WorkloadSubject.ts';

const SELECTOR = ['spec', 'selector'];

const podsIn = (all: readonly Endpoint[]) =>
  all.flatMap(({ workload }) => workload.pods.filter(isReady));

/** Adds a label that only the working Pods have. With several ports, the others may be needed too. */
function narrow(
  { key, spec, selector }: ServiceSubject,
  good: readonly Endpoint[],
  bad: Endpoint,
): Action | undefined {
  const label = Object.entries(good[0]!.workload.labels).find(
    ([name, value]) =>
      bad.workload.labels[name] !== value &&
      good.every(({ workload }) => hasLabels({ [name]: value }, workload.labels)),
  );
  if (!label || spec.ports?.length !== 1) return undefined;
  const text = plain(label.join('='));
  return setField({ en: `Select only ${text}`, ko: `${text}만 선택하기` }, key, SELECTOR, {
    ...selector,
    [label[0]]: label[1],
  });
}

/** Some endpoints of a Service accept connections, and others refuse them. */
export const endpointRefuses: Rule<'service'> = {
  id: 'endpoint-refuses',
  of: 'service',
  find: (service) =>
    (service.workloads.length > 1 ? targetPorts(service) : []).flatMap(({ target, field }) => {
      const all = endpointsOf(service, target);
      const good = all.filter((endpoint) => serverAt(endpoint));
      if (good.length === 0) return [];
      return all
        .filter((endpoint) => isRefusing(endpoint))
        .map((bad) => {
          const { workload: w, port } = bad;
          const pods = podsIn([bad]);
          const total = podsIn(all).length;
          const labels = { object: w.key, field: [...w.field.slice(0, -1), 'metadata', 'labels'] };
          const declared = declaredInstead(bad);
          return {
            field: SELECTOR,
            identity: `${service.key} ${w.key}`,
            says: declared
              ? {
                  en: `**The Service also selects ${w.name},** where ${declared.en}, not ${port}. If that is right, connections to ${pods.length} of ${total} endpoints are refused.`,
                  ko: `**Service가 ${w.name}도 선택해** ${port} 포트로 보내지만 ${declared.ko}. 선언이 맞다면 엔드포인트 ${total}개 중 ${pods.length}개가 연결을 거부합니다.`,
                }
              : {
                  en: `**The Service also selects ${w.name},** which does not listen on port ${port}. Connections to ${pods.length} of ${total} endpoints are refused.`,
                  ko: `**Service가 ${w.name}도 선택하는데,** ${w.name}[은/는] ${port} 포트에서 리슨하지 않습니다. 엔드포인트 ${total}개 중 ${pods.length}개가 연결을 거부합니다.`,
                },
            other: w.key,
            pods,
            counterparts: [labels, { object: service.key, field }],
            action: narrow(service, good, bad),
          };
        });
    }),
};
