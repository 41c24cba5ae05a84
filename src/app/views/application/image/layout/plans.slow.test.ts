import { createInstance } from 'i18next';
import { describe, expect, it } from 'vitest';
import type { ImageOrigin } from '../../../../../protocol/imageOrigin.ts';
import { josa } from '../../../../../protocol/josa.ts';
import { imageExamples } from '../../../../../tooling/testing/imageExamples.ts';
import { TerminalLab } from '../../../../../tooling/testing/TerminalLab.ts';
import { plainProblem } from '../../../../../worker/answers/diagnosis/wording.ts';
import { QUESTIONS } from '../../../../../worker/questions.ts';
import { fitText } from '../../../../base/draw/fitText.ts';
import { overlaps, rectAround, rectAt, sharedArea } from '../../../../base/kit/geometry.ts';
import { textWidth } from '../../../../base/kit/textWidth.ts';
import { causeOf } from '../causeOf.ts';
import { contentOf } from '../contentOf.ts';
import en from '../origin.en.json';
import ko from '../origin.ko.json';
import { originCaption, type Say } from '../sentences.ts';
import { lowPlan } from './lowPlan.ts';
import { type Plan, SMALL } from './Plan.ts';
import { shortPlan } from './shortPlan.ts';
import { tallPlan } from './tallPlan.ts';
import { widePlan } from './widePlan.ts';

const texts = createInstance().use({ type: 'postProcessor', name: 'josa', process: josa });
await texts.init({
  keySeparator: false,
  postProcess: 'josa',
  interpolation: { escapeValue: false },
  resources: { en: { translation: en }, ko: { translation: ko } },
});
const english = texts.getFixedT('en') as Say;
const korean = texts.getFixedT('ko') as Say;
const EXAMPLES = imageExamples();
const LONG = 'payment-gateway-notification-service';

async function runAfter(lines: readonly string[], workers = 3) {
  const lab = new TerminalLab(1, workers);
  for (const line of lines) expect(await lab.run(line)).not.toContain('[exit');
  return lab.driver.run;
}

async function originAfter(lines: readonly string[], name = 'hello', workers = 3) {
  return QUESTIONS.imageOrigin(await runAfter(lines, workers), {
    key: `Deployment/default/${name}`,
  })!;
}

const contentAfter = async (...lines: readonly string[]) =>
  contentOf(await originAfter(lines), english);

/** Returns what is too small, outside of the picture, or on top of something else. */
function faultsOf(plan: Plan): readonly string[] {
  const faults: string[] = [];
  const labels = plan.labels.map(({ text, at: [x, y], font, max, align, ...label }) => {
    const [fitted, size] = fitText(text, label.size, font, max);
    if (fitted !== text || size < SMALL) faults.push(`${text} does not fit`);
    const width = textWidth(text, size, font);
    const left = x - width * { start: 0, middle: 0.5, end: 1 }[align];
    return { text, rect: rectAt(left, y - size / 2, width, size) };
  });
  const slots = Object.entries(plan.slots).filter(([, rect]) =>
    plan.crates.every((crate) => crate.rect !== rect),
  );
  const parts = [
    ...labels,
    ...plan.tags,
    ...plan.crates.map(({ crate, rect }) => ({ text: crate.text, rect })),
    ...plan.badges.map(({ name, at }) => ({ text: name, rect: rectAround(at, 36) })),
    ...plan.pods.map(({ mark }) => ({ text: 'mark', rect: rectAround(mark, 20) })),
    ...slots.map(([text, rect]) => ({ text, rect })),
  ];
  const whole = rectAt(0, 0, plan.size.width, plan.size.height);
  for (const [i, { text, rect }] of parts.entries()) {
    if (sharedArea(rect, whole) < rect.w * rect.h - 1) faults.push(`${text} is outside`);
    for (const other of parts.slice(0, i))
      if (overlaps(rect, other.rect)) faults.push(`${text} overlaps ${other.text}`);
  }
  return faults;
}

function expectLegible(origin: ImageOrigin): void {
  const faults = [english, korean].flatMap((t) => {
    expect(originCaption(origin, t)).toMatch(/^\*\*[^{}]+$/);
    const content = contentOf(origin, t);
    return [
      widePlan(content, t),
      lowPlan(content, t),
      shortPlan(content, t),
      tallPlan(content, 360, t),
      tallPlan(content, 560, t),
    ].flatMap((plan) => faultsOf(plan).map((fault) => `${plan.size.width}: ${fault}`));
  });
  expect(faults).toEqual([]);
}

describe.each([
  ['hello', 'v1'],
  [LONG, '2026.12.29-rc1-9fd93a1a'],
])('the image of %s', (name, tag) => {
  it.each(Object.entries(imageExamples(name, tag)))(
    'has the cause %s and legible layouts',
    async (cause, lines) => {
      const origin = await originAfter(lines, name);
      expect(causeOf(origin)).toBe(cause);
      expectLegible(origin);
    },
  );
});

it('tells old Pods from new ones, also after a restart with IfNotPresent', async () => {
  const { nodes, registry, legend } = await contentAfter(
    ...EXAMPLES.mixed,
    'kubectl rollout restart deploy/hello',
    'sleep 60',
  );
  const drawn = nodes.map(({ cached, pods }) => `${cached.look} ${pods[0]!.age}`);
  expect(drawn.toSorted()).toEqual(['newest new', 'older old', 'older old']);
  expect(registry.other).toMatchObject({ look: 'older', tag: 'v1', isTagGone: true });
  expect(legend?.digest).toBe(registry.crate.digest);
});

it.each([
  ['newerInRegistry', 'old'],
  ['newerInCache', 'old'],
  ['newerOnComputer', ''],
] as const)('with %s, calls every Pod "%s"', async (example, word) => {
  const { nodes } = await contentAfter(...EXAMPLES[example]);
  expect(new Set(nodes.flatMap(({ pods }) => pods.map(({ age }) => age)))).toEqual(new Set([word]));
});

it('follows a new tag from the build to the nodes, and lets go of it after a rollback', async () => {
  const lab = new TerminalLab(1, 2);
  async function tagsAfter(...lines: readonly string[]): Promise<string> {
    for (const line of lines) await lab.run(line);
    const origin = QUESTIONS.imageOrigin(lab.driver.run, { key: 'Deployment/default/hello' })!;
    const { computer, registry, nodes } = contentOf(origin, english);
    const push = computer!.isPushed ? 'pushed' : origin.computer!.commands.push;
    const inRegistry = [registry.crate.tag, registry.other?.tag ?? []].flat().join('+');
    return [computer!.crate.tag, push, inRegistry, nodes[0]!.cached.tag].join(', ');
  }
  expect([
    await tagsAfter(...EXAMPLES.tagOnComputer),
    await tagsAfter('docker push team/hello:v1.1'),
    await tagsAfter('kubectl set image deploy/hello app=team/hello:v1.1', 'sleep 20'),
    await tagsAfter('kubectl rollout undo deploy/hello', 'sleep 20'),
    await tagsAfter('docker tag team/hello:v1 team/hello:stable'),
  ]).toEqual([
    'v1.1, docker push team/hello:v1.1, v1, v1',
    'v1.1, pushed, v1.1+v1, v1',
    'v1.1, pushed, v1.1, v1.1',
    'v1, pushed, v1, v1',
    'v1, pushed, v1, v1',
  ]);
});

it('says why an image cannot be pushed', async () => {
  const { computer } = await contentAfter(...EXAMPLES.alwaysAsks);
  expect(computer?.obstacle?.text).toBe('name has no account');
});

it('does not call a Secret invalid if none is listed', async () => {
  const origin = await originAfter([
    'kubectl create deploy hello --image=team/private:v1',
    'sleep 20',
  ]);
  expect(contentOf(origin, english).nodes.flatMap(({ request }) => request?.words)).toEqual([
    'no Secret',
    'listed',
  ]);
  expectLegible(origin);
});

it('draws a solid line only to a node that pulled what the registry has now', async () => {
  const { nodes } = await contentAfter(...EXAMPLES.mixed);
  const drawn = nodes.map(({ cached, request }) => `${cached.look} ${request?.look}`);
  expect(drawn.toSorted()).toEqual(['newest carried', 'older unused', 'older unused']);
});

it('keeps a moved tag and a third build apart', async () => {
  const origin = await originAfter([
    ...EXAMPLES.mixed,
    'docker build --label n=3 -t team/hello:v1 .',
  ]);
  expect(contentOf(origin, english).computer?.remark?.text).toBe('This build is only here');
  expectLegible(origin);
});

it('draws no labels on the copies of a pinned image', async () => {
  const { digest } = (await originAfter(EXAMPLES.mixed)).registry;
  const origin = await originAfter([
    ...EXAMPLES.mixed,
    `kubectl set image deploy/hello app=team/hello@${digest}`,
    'sleep 60',
  ]);
  expect(causeOf(origin)).toBe('pinned');
  for (const { cached } of contentOf(origin, english).nodes)
    expect(cached).toMatchObject({ digest, tag: '' });
  expectLegible(origin);
});

it('tells a missing image from a missing Secret', async () => {
  const missing = await contentAfter(...EXAMPLES.missing);
  expect(missing).toMatchObject({
    computer: undefined,
    legend: undefined,
    registry: { badge: 'cross', crate: { look: 'wanted' } },
  });
  const { registry, nodes } = await contentAfter(...EXAMPLES.secret);
  expect(registry).toMatchObject({ badge: 'locked', crate: { look: 'newest' } });
  expect(registry.remark?.text).toContain('namespace kube-public, but the Pods are in default');
  expect(nodes[0]!.request?.badge).toBe('noKey');
});

it('says that a cached private image still needs a Secret', async () => {
  const origin = await originAfter([
    ...EXAMPLES.unlocked,
    'kubectl delete secret hello-login',
    'kubectl rollout restart deploy/hello',
    'sleep 30',
  ]);
  expect(contentOf(origin, english).registry.remark?.text).toContain('Even a cached copy');
  expectLegible(origin);
});

describe('the picture and the problem agree', () => {
  const LOCAL = 'localhost:5000/hello';
  const RESTART = 'kubectl rollout restart deploy/hello';
  const NO_SECRET = [...EXAMPLES.unlocked, 'kubectl delete secret hello-login'];
  const REMOVED = [...EXAMPLES.pulled, 'image set httpd:2.4 tag=missing'];
  const build = (name: string) => `printf 'FROM nginx\\nENV A=1' | docker build -t ${name} -`;
  const OFFLINE = [build(LOCAL), `kubectl create deploy hello --image=${LOCAL}`];
  const secret = (name: string, host: string) =>
    `kubectl create secret docker-registry ${name} --docker-server=${host} --docker-username=a --docker-password=b`;
  const policy = (value: string) =>
    `kubectl patch deploy hello -p '{"spec":{"template":{"spec":{"containers":[{"name":"app","imagePullPolicy":"${value}"}]}}}}'`;

  it.each([
    ['an unreachable registry', OFFLINE, 'cannot reach', /no registry is running/],
    [
      'a loaded image without its registry',
      [...OFFLINE, `minikube image load ${LOCAL}`],
      'defaults to Always',
      /policy is Always/,
    ],
    ['a removed tag with cached copies', REMOVED, 'cached copies still run', /^$/],
    [
      'a removed tag with Always',
      [...REMOVED, policy('Always')],
      '2.4 does not exist',
      /not in the registry/,
    ],
    [
      'a removed private tag',
      [...NO_SECRET, 'image set registry.example.com/hello:v1 tag=missing', RESTART],
      'Even a cached copy',
      /hello-login does not exist/,
    ],
    [
      'a misnamed Secret',
      [...NO_SECRET, secret('login', 'registry.example.com'), RESTART],
      'is named login',
      /hello-login does not exist/,
    ],
    [
      'a Secret for another registry',
      [...NO_SECRET, secret('hello-login', 'ghcr.io'), RESTART],
      'is for ghcr.io',
      /no credentials for/,
    ],
    [
      'an unknown digest',
      [
        build('team/hello'),
        `kubectl create deploy hello --image=team/hello:latest@sha256:${'0'.repeat(64)}`,
      ],
      'has no image',
      /is not in the registry/,
    ],
    [
      'Pods that were not replaced',
      [...EXAMPLES.alwaysAsks, 'kubectl rollout pause deploy/hello', policy('IfNotPresent')],
      'old pull policy',
      /policy is Always/,
    ],
  ])('on %s', async (_, lines, remark, problem) => {
    const run = await runAfter([...lines, 'sleep 30']);
    const origin = QUESTIONS.imageOrigin(run, { key: 'Deployment/default/hello' })!;
    expect(contentOf(origin, english).registry.remark?.text).toContain(remark);
    const sentences = QUESTIONS.problems(run).map((found) => plainProblem(found).sentence);
    expect(sentences.join()).toMatch(problem);
    expectLegible(origin);
  });
});

it('has no lines to the registry with Never', async () => {
  const { ways } = widePlan(await contentAfter(...EXAMPLES.never), english);
  expect(ways.map(({ id }) => id)).toEqual(['push', 'load']);
});

it('counts down after a push, and no longer suggests a load', async () => {
  const { nodes, computer } = await contentAfter(...EXAMPLES.retrying);
  expect(nodes[0]!.pods[0]!.retry).toMatch(/^next try in \d+s$/);
  expect(computer).toMatchObject({ isPushed: true, hasLoadLine: false });
});

it('groups many nodes and Pods, failures first', async () => {
  const lines = [
    'kubectl create deploy hello --image=httpd:2.4 --replicas=30',
    'sleep 40',
    `kubectl patch deploy hello -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":1,"maxUnavailable":0}}}}'`,
    'kubectl set image deploy/hello httpd=nginx:1.277',
    'sleep 30',
  ];
  const origin = await originAfter(lines, 'hello', 6);
  const { nodes } = contentOf(origin, english);
  expect(nodes.map(({ names }) => names.length)).toEqual([1, 5]);
  expect(nodes[0]!.pods.map(({ condition }) => condition.class)).toEqual(['failed', 'good']);
  expect(nodes.flatMap(({ pods }) => pods.flatMap(({ names }) => names))).toHaveLength(31);
  expectLegible(origin);
});
