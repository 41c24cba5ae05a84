import { hasLabels } from '../../../../engine/api/helpers/labelSelector.ts';
import { labelTexts } from '../../../read/Workload.ts';
import { setField } from '../actions.ts';
import { freeWorkloads, intendedWorkload, selectedElsewhere } from '../intendedWorkload.ts';
import type { Rule } from '../Rule.ts';
import type { ServiceSubject } from '../ServiceSubject.ts';
import { code, followedBy, plain } from '../wording.ts';
import type { WorkloadSubject } from '../WorkloadSubject.ts';

type Labels = Readonly<Record<string, string>>;

/** Returns a workload's values for the selector's keys, or else the labels by which it selects. */
function selectorFor({ selector }: ServiceSubject, { labels, object }: WorkloadSubject): Labels {
  const keys = Object.keys(selector);
  if (keys.every((key) => Object.hasOwn(labels, key))) {
    return Object.fromEntries(keys.map((key) => [key, labels[key]!]));
  }
  return (object.spec?.selector as { matchLabels?: Labels } | undefined)?.matchLabels ?? labels;
}

/** Names the labels of one or two workloads without a Service. They may need none, so there is no button. */
function labelsNearby(service: ServiceSubject) {
  const free = freeWorkloads(service);
  return (free.length > 2 ? [] : free).map((w) => {
    const labels = code(labelTexts(selectorFor(service, w)).join(','));
    return { en: `${w.name} is labeled ${labels}.`, ko: `${w.name}의 레이블은 ${labels}입니다.` };
  });
}

export const selectorMatchesNothing: Rule<'service'> = {
  id: 'selector-matches-nothing',
  of: 'service',
  find(service) {
    if (!service.selectsNothing) return [];
    const meant = intendedWorkload(service);
    const field = ['spec', 'selector'];
    const wrong = code(labelTexts(service.selector).join(','));
    if (!meant) {
      const none = { en: `**0 Pods match ${wrong}.**`, ko: `**${wrong}인 Pod가 없습니다.**` };
      const says = labelsNearby(service).reduce(followedBy, none);
      return selectedElsewhere(service) ? [] : [{ field, says, selector: service.selector }];
    }
    const selector = selectorFor(service, meant);
    const right = plain(labelTexts(selector).join(','));
    const pods = [...meant.pods, ...meant.oldPods].filter((pod) =>
      hasLabels(selector, pod.metadata?.labels),
    );
    const n = pods.length;
    const says = {
      en: `**0 Pods match ${wrong};** ${n || meant.name} ${n > 1 ? 'have' : 'has'} ${code(right)}.`,
      ko: `**${wrong}인 Pod는 0개,** ${n ? `${code(right)}인 Pod는 ${n}개` : `${meant.name}의 레이블은 ${code(right)}`}입니다.`,
    };
    const button = { en: `Select ${right}`, ko: `${right}[으로/로] 바꾸기` };
    const action = setField(button, service.key, field, selector);
    return [{ field, says, other: meant.key, pods, action, selector: service.selector }];
  },
};
