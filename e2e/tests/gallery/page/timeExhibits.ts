import { automation } from '../../../../src/app/base/session/automation.ts';
import { session } from '../../../../src/app/base/session/session.ts';
import { openFile } from '../../../../src/app/base/stores/editorStore.ts';
import { openSubview } from '../../../../src/app/views/application/openSubview.ts';
import type { StepTarget, TimeExample } from '../../../../src/tooling/testing/time/TimeExample.ts';
import { takeSteps } from '../../../../src/tooling/testing/time/TimeExample.ts';
import { TIME_EXAMPLES } from '../../../../src/tooling/testing/time/timeExamples.ts';
import { until } from './waiting.ts';

const PAGE: StepTarget = {
  async run(line) {
    const { exitCode, stderr } = await automation.kubectl(line);
    if (exitCode !== 0) throw new Error(stderr);
  },
  command: (command) => session.order({ ask: 'command', command }),
  wait: (seconds) => automation.advance(`${seconds}s`),
};

const untilComplete = (): Promise<void> =>
  until(() => document.querySelector('.over-time[aria-busy=false]'));

async function open({ subject, setup, steps }: TimeExample) {
  const all = [...setup, ...steps];
  await takeSteps(all, PAGE);
  openFile('example', all.find((step) => 'apply' in step)!.apply);
  openSubview('time', subject);
  await untilComplete();
  return { steps: 1, places: ['page', 'present'] as const, show: untilComplete };
}

/** Returns the examples of Over time. `named` may lengthen the names of their workloads. */
export function timeExhibits(named: (name: string) => string) {
  const renamed = (example: TimeExample) =>
    JSON.parse(
      JSON.stringify(example).replace(/\b(?:web|report)\b/g, (name) => named(name)),
    ) as TimeExample;
  return Object.fromEntries(
    Object.entries(TIME_EXAMPLES).map(([name, example]) => [
      name,
      { scenario: 'lesson', open: () => open(renamed(example)) },
    ]),
  );
}
