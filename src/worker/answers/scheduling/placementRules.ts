import type { PodInfo } from '../../../engine/scheduler/framework/PodInfo.ts';
import { REQUIRED } from '../../../engine/scheduler/why/Findings.ts';
import type { DecisionView } from '../../../protocol/scheduling.ts';

const PREFERRED = 'preferredDuringSchedulingIgnoredDuringExecution';

function present<Kind extends string>(rules: Record<Kind, unknown>): Kind[] {
  return (Object.keys(rules) as Kind[]).filter((kind) => rules[kind]);
}

/** Returns what a Pod's manifest says about its place, whether or not that affects the decision. */
export function placementRules({ pod }: PodInfo): Pick<DecisionView, 'requires' | 'prefers'> {
  const { affinity, nodeSelector, containers, topologySpreadConstraints } = pod.spec ?? {};
  const { nodeAffinity, podAffinity, podAntiAffinity } = affinity ?? {};
  const terms = nodeAffinity?.[REQUIRED]?.nodeSelectorTerms;
  const spreads = (when: string) =>
    topologySpreadConstraints?.some(({ whenUnsatisfiable }) => whenUnsatisfiable === when);
  return {
    requires: present({
      antiAffinity: podAntiAffinity?.[REQUIRED]?.length,
      podAffinity: podAffinity?.[REQUIRED]?.length,
      spread: spreads('DoNotSchedule'),
      selector: Object.keys(nodeSelector ?? {}).length,
      nodeAffinity: terms?.some(({ matchExpressions }) => matchExpressions?.length),
      port: containers?.some(({ ports }) => ports?.some(({ hostPort }) => hostPort)),
    }),
    prefers: present({
      label: nodeAffinity?.[PREFERRED]?.length,
      near: podAffinity?.[PREFERRED]?.length,
      away: podAntiAffinity?.[PREFERRED]?.length,
      spread: spreads('ScheduleAnyway'),
    }),
  };
}
