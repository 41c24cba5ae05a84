import { labelTexts } from '../../../read/Workload.ts';
import { intendedWorkload, selectedElsewhere } from '../intendedWorkload.ts';
import type { Rule } from '../Rule.ts';
import { code } from '../wording.ts';

export const selectorOtherNamespace: Rule<'service'> = {
  id: 'selector-other-namespace',
  of: 'service',
  find(service) {
    const found =
      service.selectsNothing && !intendedWorkload(service) && selectedElsewhere(service);
    if (!found) return [];
    const labels = code(labelTexts(service.selector).join(','));
    const says = {
      en: `**The Pods with ${labels} are in the ${found.namespace} Namespace,** but this Service is in ${service.namespace}.`,
      ko: `**${labels}인 Pod는 ${found.namespace}에 있고,** 이 Service는 ${service.namespace}에 있습니다.`,
    };
    return [
      { field: ['metadata', 'namespace'], says, other: found.key, selector: service.selector },
    ];
  },
};
