import { SCHEDULER_GOLDEN } from '../../../../src/tooling/testing/golden/scheduler.ts';
import type { SchedulerCase } from '../../../../src/tooling/testing/golden/schedulerWorld.ts';
import { askProgram } from '../common/askProgram.ts';
import { programPath } from '../common/programs.ts';
import { recordExactly } from '../common/recordExactly.ts';
import type { Recorder } from '../Recorder.ts';

function ask(name: string, stored: unknown): unknown {
  const input = stored as SchedulerCase;
  const answer = askProgram([programPath('scheduler-tables')], { ...input, name });
  return SCHEDULER_GOLDEN.isCase!(name) ? { ...input, expected: answer } : answer;
}

const hasAnswer = (stored: unknown): boolean =>
  ['expected', 'version'].some((field) => field in (stored as object));

/** Calls the plugins of the real kube-scheduler on every node of a case. */
export const SCHEDULER_RECORDER: Recorder = {
  programs: ['scheduler-tables'],
  record: (recording) => recordExactly({ ask, hasAnswer }, recording),
};
