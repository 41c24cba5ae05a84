import { goTo } from '../actions.ts';
import type { Rule } from '../Rule.ts';

export const overloaded: Rule<'workload'> = {
  id: 'overloaded',
  of: 'workload',
  tone: 'amber',
  find(w) {
    const behind = w.evidence.ask('overloaded', (deciders) => deciders.overloaded()) ?? {};
    return w.containers.flatMap(({ name, field, container }) => {
      const pods = w.pods.filter(({ metadata }) => behind[metadata?.uid ?? ''] === name);
      if (pods.length === 0) return [];
      const isLimited = container.resources?.limits?.['cpu'] !== undefined;
      return {
        field: isLimited ? [...field, 'resources', 'limits', 'cpu'] : field,
        says: {
          en: `**${w.name} gets more requests than it can serve.** They wait for CPU time, so it needs more Pods or more CPU.`,
          ko: `**${w.name}에 처리할 수 있는 양보다 많은 요청이 들어옵니다.** 요청이 CPU를 기다리고 있으므로 Pod나 CPU를 늘려야 합니다.`,
        },
        pods,
        action: isLimited ? goTo('Go to the limit', '한도로 가기') : undefined,
        breaks: [],
      };
    });
  },
};
