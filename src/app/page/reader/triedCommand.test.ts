import { expect, it } from 'vitest';
import type { ActingStep } from '../../../course/lessons/lecture/Lecture.ts';
import { triedCommand } from './triedCommand.ts';

const RUN = 'kubectl -n a run web --image=nginx';
const GET = 'kubectl get pods';

it.each([
  ['a repeatable command', { do: [{ run: RUN }, { run: GET }] }, false, GET, false],
  ['a command that works once', { do: [{ run: RUN }] }, false, RUN, true],
  ['an open question', { do: [{ run: RUN }, { run: GET }] }, true, RUN, false],
  ['a file', { do: [], file: 'web' }, false, 'kubectl apply -f web.yaml', false],
  ['no action', { do: [] }, false, '', false],
])('the prompt of a step with %s', (_, step, isBefore, line, worksOnce) => {
  expect(triedCommand(step as ActingStep, { vars: {}, isBefore })).toEqual({ line, worksOnce });
});
