import type { Pod } from '../../../../engine/api/core/pod/fields.ts';
import { showLogs } from '../actions.ts';
import { needs } from '../calls.ts';
import { lacksModel } from '../endings.ts';
import { recentJobs } from '../refusedCalls.ts';
import type { Rule } from '../Rule.ts';
import { code } from '../wording.ts';
import { conditionOf } from '../WorkloadSubject.ts';
import { explainEnding } from '../reasons/explainEnding.ts';

/** A Job has failed for good, or the last finished Job of a CronJob's present template has. */
export const jobFailed: Rule<'workload'> = {
  id: 'job-failed',
  of: 'workload',
  find(w) {
    const job = recentJobs(w).at(-1);
    const { reason } = (job && conditionOf(job, 'Failed')) ?? {};
    if (!job || reason === undefined) return [];
    const pods = w.evidence
      .ownedBy<Pod>(job, 'Pod')
      .filter((pod) => pod.status?.phase === 'Failed');
    if (pods.some((pod) => lacksModel(w.evidence, pod))) return [];
    const failed = w.containersIn(pods).find((c) => c.status.state?.terminated?.exitCode);
    const { exitCode, reason: why = 'Error' } = failed?.status.state?.terminated ?? {};
    const isLate = reason === 'DeadlineExceeded';
    const detail = failed && !isLate ? (why === 'Error' ? `exit code ${exitCode}` : why) : reason;
    const name =
      w.kind === 'Job'
        ? { en: `The Job ${w.name}`, ko: `Job ${w.name}[이/가]` }
        : { en: `The last Job of ${w.name}`, ko: `${w.name}의 마지막 Job이` };
    const says = {
      en: `**${name.en} has failed:** ${code(detail)}.`,
      ko: `**${name.ko} 실패했습니다.** 이유는 ${code(detail)}입니다.`,
    };
    const field = isLate
      ? [...w.field.slice(0, -2), 'activeDeadlineSeconds']
      : [...(failed ?? w.containers.at(-1)!).field, 'command'];
    const action = failed && !isLate ? showLogs(failed.pod, failed.name) : undefined;
    const lead = { en: `**${name.en} has failed**`, ko: `**${name.ko} 실패했습니다.**` };
    const cause = failed && !isLate && explainEnding(w, failed, lead);
    return [{ field, says, pods, action, identity: w.key, dependsOn: needs(w), ...cause }];
  },
};
