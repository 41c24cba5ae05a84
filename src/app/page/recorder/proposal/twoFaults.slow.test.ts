import { afterEach, beforeAll, expect, it, vi } from 'vitest';
import { DIAGRAM, loadProposalTexts, Teacher } from '../../../../tooling/testing/Teacher.ts';
import {
  suggestProblem,
  useCurrentProblem,
  useProblems,
} from '../../../base/stores/problemStore.ts';
import { problemKey } from '../../../base/stores/problemKey.ts';
import { leaveProblem } from '../../../views/application/problems/currentProblem.ts';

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
  expect(await slideOf(teacher)).toMatchInlineSnapshot(`
    "**9 of 9 workloads are ready** The application has 14 of 14 Pods ready.
    **워크로드 9개 중 9개가 준비되었습니다** 애플리케이션의 Pod 14개 중 14개가 준비되었습니다.
    focus: undefined
    problems: none"
  `);
  expect(await after(selectPayment('pay'))).toMatchInlineSnapshot(`
    "**Service \`payment\` selects no Pods** 0 Pods match \`app=pay\`; 1 has \`app=payment\`.
    **Service \`payment\`가 선택하는 Pod가 없습니다** \`app=pay\`인 Pod는 0개, \`app=payment\`인 Pod는 1개입니다.
    focus: Service/cinema/payment
    problems: Service/cinema/payment"
  `);
  const payment = problemKey(useProblems.getState()[0]!);
  suggestProblem(payment);
  expect(await after(STOP_REDIS)).toMatchInlineSnapshot(`
    "**Service \`redis\` has no Pods** seats calls redis, but the Deployment redis has 0 replicas.
    **Service \`redis\`에 Pod가 없습니다** seats는 redis를 호출하지만 Deployment redis의 레플리카가 0개입니다.
    focus: Deployment/data/redis
    problems: Service/data/redis"
  `);
  // Nothing has happened since, and the page's caption is still that of the first problem.
  expect(await slideOf(teacher)).toMatchInlineSnapshot(`
    "**Service \`redis\` has no Pods** seats calls redis, but the Deployment redis has 0 replicas.
    **Service \`redis\`에 Pod가 없습니다** seats는 redis를 호출하지만 Deployment redis의 레플리카가 0개입니다.
    focus: Deployment/data/redis
    problems: Service/data/redis"
  `);
  useCurrentProblem.setState({ key: payment }, true);
  expect(await slideOf(teacher)).toMatchInlineSnapshot(`
    "**Service \`payment\` selects no Pods** 0 Pods match \`app=pay\`; 1 has \`app=payment\`.
    **Service \`payment\`가 선택하는 Pod가 없습니다** \`app=pay\`인 Pod는 0개, \`app=payment\`인 Pod는 1개입니다.
    focus: Service/cinema/payment
    problems: Service/cinema/payment"
  `);
  leaveProblem();
  const select = 'Deployment/cinema/movies';
  expect(await slideOf(teacher, { ...DIAGRAM, select })).toMatchInlineSnapshot(`
    "**Deployment \`movies\` runs 1 Pod** Deployment \`movies\` has 1 of 1 Pod ready.
    **Deployment \`movies\`가 Pod 1개를 실행합니다** Deployment \`movies\`의 Pod 1개 중 1개가 준비되었습니다.
    focus: Deployment/cinema/movies
    problems: none"
  `);
  const curl = 'kubectl -n cinema exec deploy/frontend -- curl -sm 2';
  expect(await after(`${curl} redis.data:6379`, 3)).toMatchInlineSnapshot(`
    "**The connection to \`redis.data:6379\` is refused** The Service redis has no ready Pods, so the request fails.
    **Service redis에 준비된 Pod가 없습니다.** 요청은 여기서 끝납니다.
    focus: Pod/cinema/frontend-58574fb568-7mtp4
    problems: Service/data/redis"
  `);
  expect(await after(`${curl} mailer:8080`, 3)).toMatchInlineSnapshot(`
    "**\`mailer:8080/\` returns 200** The Service mailer routes to mailer…4kwjt. kube-proxy’s rules have no other ready Pod to pick.
    **\`mailer:8080/\`의 응답은 200입니다** Service mailer가 mailer…4kwjt로 연결합니다. kube-proxy의 규칙이 엔드포인트 1개 중 하나를 고릅니다.
    focus: Pod/cinema/frontend-58574fb568-7mtp4
    problems: none"
  `);
  // It calls redis, which has failed before.
  expect(await after('kubectl -n cinema scale deploy seats --replicas=3')).toMatchInlineSnapshot(`
    "**Deployment \`seats\` runs 3 Pods** In Deployment \`seats\`, \`replicas\` changed from \`2\` to \`3\`. Deployment \`seats\` has 3 of 3 Pods ready.
    **Deployment \`seats\`가 Pod 3개를 실행합니다** Deployment \`seats\`의 \`replicas\` 값이 \`2\`에서 \`3\`으로 바뀌었습니다. Deployment \`seats\`의 Pod 3개 중 3개가 준비되었습니다.
    focus: Deployment/cinema/seats
    problems: none"
  `);
  expect(await after('kubectl -n cinema describe svc payment', 1)).toMatchInlineSnapshot(`
    "**Service \`payment\` selects no Pods** 0 Pods match \`app=pay\`; 1 has \`app=payment\`.
    **Service \`payment\`가 선택하는 Pod가 없습니다** \`app=pay\`인 Pod는 0개, \`app=payment\`인 Pod는 1개입니다.
    focus: Service/cinema/payment
    problems: Service/cinema/payment"
  `);
  expect(await after('kubectl -n data get pods', 1)).toMatchInlineSnapshot(`
    "**Namespace \`data\` has 1 of 1 Pod ready**
    **Namespace \`data\`의 Pod 1개 중 1개가 준비되었습니다**
    focus: Deployment/data/redis,StatefulSet/data/postgres,CronJob/data/report,Service/data/redis,Service/data/postgres
    problems: Service/data/redis"
  `);
  expect(await after(selectPayment('payment'))).toMatchInlineSnapshot(`
    "**Service \`payment\` has 1 ready Pod** In Service \`payment\`, \`app\` changed from \`pay\` to \`payment\`. Service \`payment\` selects 1 ready Pod.
    **Service \`payment\`의 준비된 Pod는 1개입니다** Service \`payment\`의 \`app\` 값이 \`pay\`에서 \`payment\`로 바뀌었습니다. Service \`payment\`는 준비된 Pod 1개를 선택합니다.
    focus: Service/cinema/payment
    problems: none"
  `);
});

it('leaves out the first of two faults that have no slide between them', async () => {
  const teacher = await startCinema();
  await teacher.type(selectPayment('pay'), 10);
  await teacher.type(STOP_REDIS, 10);
  expect(await slideOf(teacher)).toMatchInlineSnapshot(`
    "**Service \`redis\` has no Pods** seats calls redis, but the Deployment redis has 0 replicas.
    **Service \`redis\`에 Pod가 없습니다** seats는 redis를 호출하지만 Deployment redis의 레플리카가 0개입니다.
    focus: Deployment/data/redis
    problems: Service/data/redis"
  `);
});

it('leaves out an earlier fault that was created or deleted, with no slide after it', async () => {
  const teacher = await startCinema();
  await teacher.type('kubectl -n cinema create deploy ads --image=nginx:typo', 5);
  await teacher.type('kubectl -n cinema create svc clusterip lost --tcp=80', 5);
  await teacher.type('kubectl -n cinema delete svc seats', 30);
  await teacher.type('kubectl -n data set image deploy/redis redis=redis:typo', 15);
  const { unrelated, picture } = await teacher.add(DIAGRAM);
  expect(picture['focus']).toEqual(['Deployment/data/redis']);
  expect(unrelated).toMatchInlineSnapshot(`
    [
      "name-not-resolved Deployment/cinema/booking seats",
      "image-not-found Deployment/cinema/ads",
      "selector-matches-nothing Service/cinema/lost",
    ]
  `);
  expect(useProblems.getState()).toHaveLength(unrelated.length + 1);
});

it('keeps a new problem that an action has caused elsewhere', async () => {
  const teacher = await startCinema();
  await slideOf(teacher);
  await teacher.type('kubectl -n cinema delete svc seats', 30);
  expect(await slideOf(teacher)).toMatchInlineSnapshot(`
    "**Service \`seats\` is deleted** The DNS name of Service \`seats\` is gone with it. Deleting a Service does not delete any Pods.
    **Service \`seats\`가 삭제되었습니다** Service \`seats\`의 DNS 이름도 함께 사라집니다. Service를 삭제해도 Pod는 삭제되지 않습니다.
    focus: Service/cinema/seats
    problems: Deployment/cinema/booking"
  `);
});
