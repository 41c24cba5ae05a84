import { showLogs, showPod } from '../actions.ts';
import { lacksModel } from '../endings.ts';
import type { Rule } from '../Rule.ts';
import { code } from '../wording.ts';
import { explainEnding, faultWith } from '../reasons/explainEnding.ts';
import { verdictClause } from '../reasons/verdictClause.ts';
import { needs } from '../calls.ts';
import { refusedCalls } from '../refusedCalls.ts';

/** A workload replaces a failed Pod. This many show that its replacements fail too. */
const REPEATED = 3;

export const podFailed: Rule<'workload'> = {
  id: 'pod-failed',
  of: 'workload',
  find(w) {
    const pods = w.failedPods;
    const [pod] = pods;
    if (!pod || w.isJob) return [];
    if (
      w.kind !== 'Pod' &&
      (pods.length < REPEATED ||
        w.pods.some((p) => p.status?.podIP) ||
        w.pods.length + w.lacking === 0)
    )
      return [];
    const { reason } = pod.status!;
    if (reason !== undefined) {
      const what = `The kubelet terminated ${w.kind === 'Pod' ? '' : 'the Pods of '}${w.name}`;
      const says = {
        en: `**${what}:** ${code(reason)}.`,
        ko: `**kubelet이 ${w.name}${w.kind === 'Pod' ? '[을/를]' : '의 Pod를'} 종료했습니다.** 이유는 ${code(reason)}입니다.`,
      };
      const clause = verdictClause(w, pod);
      const lead = { ...says, en: `**${what}** (${code(reason)})` };
      return [
        {
          field: w.field,
          says,
          pods,
          action: showPod(pod),
          ...(clause && faultWith(lead, clause)),
        },
      ];
    }
    const failed = w.containersIn([pod]).find((c) => c.status.state?.terminated?.exitCode);
    const { exitCode, reason: why } = failed?.status.state?.terminated ?? {};
    if (!failed || w.isByHand || why === 'OOMKilled' || lacksModel(w.evidence, pod)) return [];
    const says = {
      en: `**${w.name} failed** with exit code ${exitCode} and will not be restarted.`,
      ko: `**${w.name}[이/가] 종료 코드 ${exitCode}[으로/로] 실패했고** 재시작되지 않습니다.`,
    };
    return [
      {
        field: [...failed.field, 'command'],
        says,
        pods,
        action: showLogs(pod, failed.name),
        ...(refusedCalls(w).length > 0 && { dependsOn: needs(w) }),
        ...explainEnding(w, failed, { ...says, en: says.en.slice(0, -1) }),
      },
    ];
  },
};
