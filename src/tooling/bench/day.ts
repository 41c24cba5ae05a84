import { MINUTE } from '../../engine/sim/time.ts';
import { scenarioConfig } from '../../course/scenarios/scenarios.ts';
import { Run } from '../../worker/run/Run.ts';
import { cpuSeconds, figure, heapMB, print } from './Figure.ts';

const HOUR = 60 * MINUTE;
const SPAN_HOURS = 4;
const SEEKS = 20;

const POD = {
  restartPolicy: 'Never',
  containers: [{ name: 'date', image: 'busybox:1.36', command: ['date'] }],
};
const CRON_JOB = {
  apiVersion: 'batch/v1',
  kind: 'CronJob',
  metadata: { name: 'each-minute' },
  spec: { schedule: '* * * * *', jobTemplate: { spec: { template: { spec: POD } } } },
};

/**
 * Runs the default cluster with a CronJob each minute for 40 hours, beyond the day that the past
 * keeps densely. Prints CPU time and heap every four hours, and the slowest seek within the last day.
 */
export function day(id: string): void {
  const run = new Run(scenarioConfig('default', 1));
  const { sim } = run.cluster;
  const path = '/apis/batch/v1/namespaces/default/cronjobs';
  run.command({ do: 'request', method: 'POST', path, body: CRON_JOB });
  const runUntil = (at: number): void => {
    while (run.step(at));
  };
  let total = 0;
  for (let hours = SPAN_HOURS; hours <= 40; hours += SPAN_HOURS) {
    const cpu = cpuSeconds(() => runUntil(sim.now + SPAN_HOURS * HOUR));
    if (hours <= 24) total += cpu;
    print(
      figure(`${id}-cpu`, `CPU for hours ${hours - SPAN_HOURS} to ${hours}`, cpu, { unit: 's' }),
    );
    print(figure(`${id}-heap`, `heap after ${hours} h`, heapMB(), { unit: 'MB' }));
  }
  const end = sim.now;
  const seeks = Array.from({ length: SEEKS }, (_, i) => {
    const at = end - ((i + 1) * 24 * HOUR) / SEEKS;
    return cpuSeconds(() => {
      run.seek(at, undefined);
      runUntil(at);
    });
  });
  const slowest = Math.max(...seeks);
  print(figure(`${id}-seek`, `slowest of ${SEEKS} seeks`, slowest, { unit: 's', target: '<= 2' }));
  const what = 'the same over simulating a day';
  print(figure(`${id}-seek-share`, what, slowest / total, { unit: '', target: '<= 0.02' }));
}
