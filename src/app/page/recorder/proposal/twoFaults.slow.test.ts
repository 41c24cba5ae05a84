import { afterEach, beforeAll, expect, it, vi } from 'vitest';
import { DIAGRAM, loadProposalTexts, Teacher } from '../../../../testing/Teacher.ts';
import { problemKey, useProblems } from '../../../base/stores/problemStore.ts';
import {
  leaveProblem,
  suggestProblem,
  useCurrentProblem,
} from '../../../views/application/problems/currentProblem.ts';

vi.setConfig({ testTimeout: 240_000 });

const selectPayment = (app: string): string =>
  `kubectl -n cinema patch svc payment -p '{"spec":{"selector":{"app":"${app}"}}}'`;
const STOP_REDIS = 'kubectl -n data scale deploy redis --replicas=0';

/** Adds a slide, and returns its texts, its focus and the problems that it keeps. */
async function slideOf(teacher: Teacher, shown: Record<string, unknown> = DIAGRAM) {
  const slide = await teacher.add(shown, { before: DIAGRAM, isClicked: false });
  const { translations, picture, unrelated } = slide;
  const kept = useProblems
    .getState()
    .filter(({ id, object }) => !unrelated.some((name) => name.startsWith(`${id} ${object}`)));
  return [
    translations?.['en'],
    translations?.['ko'],
    `focus: ${String(picture['focus'])}`,
    `problems: ${kept.map(({ at }) => at).join() || 'none'}`,
  ].join('\n');
}

async function startCinema(): Promise<Teacher> {
  const teacher = Teacher.start();
  await teacher.apply(await teacher.world.template('cinema'), 60);
  return teacher;
}

beforeAll(loadProposalTexts);
afterEach(leaveProblem);

it('keeps each slide to its own subject while an application has two faults', async () => {
  const teacher = await startCinema();
  const after = async (line: string, seconds = 10) => {
    await teacher.type(line, seconds);
    return slideOf(teacher);
  };
  expect(await slideOf(teacher)).toMatchInlineSnapshot();
  expect(await after(selectPayment('pay'))).toMatchInlineSnapshot();
  const payment = problemKey(useProblems.getState()[0]!);
  suggestProblem(payment);
  expect(await after(STOP_REDIS)).toMatchInlineSnapshot();
  // Nothing has happened since, and the page's caption is still that of the first problem.
  expect(await slideOf(teacher)).toMatchInlineSnapshot();
  useCurrentProblem.setState({ key: payment }, true);
  expect(await slideOf(teacher)).toMatchInlineSnapshot();
  leaveProblem();
  const select = 'Deployment/cinema/movies';
  expect(await slideOf(teacher, { ...DIAGRAM, select })).toMatchInlineSnapshot();
  const curl = 'kubectl -n cinema exec deploy/frontend -- curl -sm 2';
  expect(await after(`${curl} redis.data:6379`, 3)).toMatchInlineSnapshot();
  expect(await after(`${curl} mailer:8080`, 3)).toMatchInlineSnapshot();
  // It calls redis, which has failed before.
  expect(await after('kubectl -n cinema scale deploy seats --replicas=3')).toMatchInlineSnapshot();
  expect(await after('kubectl -n cinema describe svc payment', 1)).toMatchInlineSnapshot();
  expect(await after('kubectl -n data get pods', 1)).toMatchInlineSnapshot();
  expect(await after(selectPayment('payment'))).toMatchInlineSnapshot();
});

it('leaves out the first of two faults that have no slide between them', async () => {
  const teacher = await startCinema();
  await teacher.type(selectPayment('pay'), 10);
  await teacher.type(STOP_REDIS, 10);
  expect(await slideOf(teacher)).toMatchInlineSnapshot();
});

it('keeps a new problem that an action has caused elsewhere', async () => {
  const teacher = await startCinema();
  await slideOf(teacher);
  await teacher.type('kubectl -n cinema delete svc seats', 30);
  expect(await slideOf(teacher)).toMatchInlineSnapshot();
});
