import { expect, it } from 'vitest';
import type { ActingStep } from '../../../course/lessons/lecture/Lecture.ts';
import { triedCommand } from './triedCommand.ts';

const RUN = 'kubectl -n a run web --image=nginx';
const GET = 'kubectl get pods';
const APPLY = 'kubectl apply -f web.yaml';

it.each([
  ['a repeatable command', { do: [{ run: RUN }, { run: GET }] }, false, GET, false],
  ['a command that works once', { do: [{ run: RUN }] }, false, RUN, true],
  ['an open question', { do: [{ run: RUN }, { run: GET }] }, true, RUN, false],
  ['a file', { do: [], file: 'web' }, false, APPLY, false],
  ['one applied file', { do: [{ apply: 'web' }, { wait: 5 }] }, false, APPLY, true],
  ['a load and a file', { do: [{ load: 'http://web' }, { apply: 'web' }] }, false, APPLY, false],
  ['a file that it does not apply', { do: [{ apply: 'db' }], file: 'web' }, false, APPLY, false],
  ['two applied files', { do: [{ apply: 'db' }, { apply: 'web' }] }, false, APPLY, false],
  ['no action', { do: [] }, false, '', false],
])('the prompt of a step with %s', (_, step, isBefore, line, worksOnce) => {
  expect(triedCommand(step as ActingStep, { vars: {}, isBefore })).toEqual({ line, worksOnce });
});
