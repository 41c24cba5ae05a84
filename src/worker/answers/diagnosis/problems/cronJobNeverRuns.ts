import type { CronJob } from '../../../../engine/api/batch/cronjob/fields.ts';
import { calendarOf, dueTime } from '../../../../engine/controllers/cronjob/schedule.ts';
import type { Rule } from '../Rule.ts';
import { timeOf } from '../times.ts';
import { code } from '../wording.ts';

/** A CronJob's schedule or `startingDeadlineSeconds` lets it create no Job. */
export const cronJobNeverRuns: Rule<'workload'> = {
  id: 'cronjob-never-runs',
  of: 'workload',
  tone: 'amber',
  find(w) {
    if (!w.isScheduled) return [];
    const job = w.object as CronJob;
    const { schedule = '', startingDeadlineSeconds } = job.spec ?? {};
    const calendar = calendarOf(job);
    const createdAt = timeOf(job.metadata?.creationTimestamp);
    const [en, ko] = [
      `**The CronJob ${w.name} never runs.**`,
      `**CronJob ${w.name}[은/는] 실행되지 않습니다.**`,
    ];
    if (calendar && dueTime(job, createdAt, calendar).error !== undefined) {
      const says = {
        en: `${en} No date matches the schedule ${code(schedule)}. To pause it, set \`suspend: true\`.`,
        ko: `${ko} 스케줄 ${code(schedule)}에 맞는 날짜가 없습니다. 멈춰 두려면 \`suspend: true\`를 지정하세요.`,
      };
      return [{ field: ['spec', 'schedule'], says, breaks: [] }];
    }
    if (startingDeadlineSeconds !== 0) return [];
    const says = {
      en: `${en} With \`startingDeadlineSeconds: 0\`, every run is already too late.`,
      ko: `${ko} \`startingDeadlineSeconds: 0\`이면 모든 실행이 기한을 넘깁니다.`,
    };
    return [{ field: ['spec', 'startingDeadlineSeconds'], says, breaks: [] }];
  },
};
