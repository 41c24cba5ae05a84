import { hasLabels } from '../../../../engine/api/helpers/labelSelector.ts';
import { labelTexts } from '../../../read/Workload.ts';
import { setField } from '../actions.ts';
import { freeWorkloads, intendedWorkload, selectedElsewhere } from '../intendedWorkload.ts';
import type { Rule } from '../Rule.ts';
import type { ServiceSubject } from '../ServiceSubject.ts';
import { code, followedBy, plain } from '../wording.ts';
import type { WorkloadSubject } from '../WorkloadSubject.ts';

type Labels = Readonly<Record<string, string>>;

/** Returns a workload's values for the selector's keys. If it lacks one, the labels by which it selects are added. */
function selectorFor({ selector }: ServiceSubject, { labels, object }: WorkloadSubject): Labels {
  const keys = Object.keys(selector).filter((key) => Object.hasOwn(labels, key));
  const values = Object.fromEntries(keys.map((key) => [key, labels[key]!]));
  if (keys.length === Object.keys(selector).length) return values;
  const own = (object.spec?.selector as { matchLabels?: Labels } | undefined)?.matchLabels;
  return { ...values, ...(own ?? labels) };
}

/** Returns the labels that are not among some others, as in a selector. */
function without(labels: Labels, others: Labels): string {
  const known = labelTexts(others);
  return labelTexts(labels)
    .filter((label) => !known.includes(label))
    .join(',');
}

/** Words a selector that is partly right by the labels that differ. Other Pods may have those, so it counts none. */
function difference(name: string, wrong: string, right: string) {
  const has = right
    ? { en: `has ${code(right)}`, ko: `의 레이블은 ${code(right)}입니다` }
    : { en: 'lacks that label', ko: '에는 그 레이블이 없습니다' };
  return {
    en: `**No Pod matches, because of ${code(wrong)};** ${name} ${has.en}.`,
    ko: `**${code(wrong)} 때문에 일치하는 Pod가 없습니다.** ${name}${has.ko}.`,
  };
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
    const missed = without(service.selector, meant.labels);
    const right = plain(without(selector, service.selector));
    const pods = [...meant.pods, ...meant.oldPods].filter((pod) =>
      hasLabels(selector, pod.metadata?.labels),
    );
    const n = pods.length;
    const says =
      missed !== labelTexts(service.selector).join(',')
        ? difference(meant.name, missed, right)
        : {
            en: `**0 Pods match ${wrong};** ${n || meant.name} ${n > 1 ? 'have' : 'has'} ${code(right)}.`,
            ko: `**${wrong}인 Pod는 0개,** ${n ? `${code(right)}인 Pod는 ${n}개` : `${meant.name}의 레이블은 ${code(right)}`}입니다.`,
          };
    const button = right
      ? { en: `Select ${right}`, ko: `${right}[으로/로] 바꾸기` }
      : { en: `Remove ${plain(missed)}`, ko: `${plain(missed)} 지우기` };
    const action = setField(button, service.key, field, selector);
    return [{ field, says, other: meant.key, pods, action, selector: service.selector }];
  },
};
