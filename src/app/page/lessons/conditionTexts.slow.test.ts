import { createInstance } from 'i18next';
import { beforeAll, describe, expect, it } from 'vitest';
import type { Results } from '../../../course/lessons/conditions.ts';
import type { Check } from '../../../course/lessons/Lesson.ts';
import { josa } from '../../../protocol/josa.ts';
import { plainText } from '../../../protocol/markup.ts';
import { readLesson } from '../../../course/lessons/readLesson.ts';
import { LessonWorld } from '../../../tooling/testing/LessonWorld.ts';
import { foundOf, checkLabel } from './conditionTexts.ts';
import en from './lessons.en.json';
import ko from './lessons.ko.json';

const CASES = [
  ['get: pod/none', 'pod/none exists', 'none does not exist.'],
  [
    'get: pods, labels: {a: b}, namespace: x',
    'There are pods with a=b in x',
    'No matching pods found.',
  ],
  ['get: svc/web, fails: true', 'svc/web does not exist', 'web still exists.'],
  ['ready: deploy/web', 'deploy/web is ready', 'Ready Pods: 0 of 1.'],
  [
    'ready: pod/picky',
    'pod/picky is ready',
    'picky has the status Pending, with 0/1 containers ready.',
  ],
  [
    'get: deploy/web, jsonpath: "{.spec.replicas}", equals: 2',
    'deploy/web exists · spec.replicas is 2',
    'The value is 1.',
  ],
  [
    'get: svc/web, cel: object.spec.x',
    'svc/web exists · object.spec.x is true',
    'No value is set.',
  ],
  ['cel: off.size() > 0', 'off.size() > 0 is true', 'The condition is not met.'],
  [
    'request: "http://web", from: client',
    'A request to http://web from client succeeds',
    'The connection fails.',
  ],
  [
    'request: "http://none", from: client',
    'A request to http://none from client succeeds',
    'The hostname cannot be resolved.',
  ],
  ['run: "false"', 'false succeeds', 'The command fails without an error message.'],
  [
    'run: echo "**a**", contains: b',
    'echo "**a**" succeeds · the result contains b',
    'The value is **a**.',
  ],
  [
    'sent: curl',
    'You have sent a request like curl',
    'You have not sent a matching request in this task.',
  ],
  [
    'inFiles: [services]',
    'Your files match the cluster',
    'The Service web is in no file. Write it in one, or delete it with kubectl.',
  ],
  [
    'request: deployment/none:80',
    'A request to deployment/none:80 from outside succeeds',
    'none does not exist.',
  ],
  ['run: echo a, equals: b, label: L, found: F', 'L', 'F'],
  ['get: cm/none, jsonpath: "{.data}", label: L, found: F', 'L', 'none does not exist.'],
  ['run: echo, equals: b, label: L, found: "${{ value }}"', 'L', 'No value is set.'],
] as const;

const LESSON = `id: l
title: L
start:
  cluster: small
  steps:
    - run: kubectl create deployment web --image=nginx:0.0
    - run: kubectl expose deployment web --port=80
    - run: kubectl run client --image=nicolaka/netshoot -- sleep infinity
    - apply: pending
    - wait: 8s
tasks: [{id: t, text: T, check: [${CASES.map(([check]) => `{${check}}`).join()}]}]`;

const i18n = createInstance().use({ type: 'postProcessor', name: 'josa', process: josa });
let checks: readonly Check[];
let results: Results;

beforeAll(async () => {
  await i18n.init({
    resources: { en: { translation: en }, ko: { translation: ko } },
    keySeparator: false,
    postProcess: ['josa'],
    interpolation: { escapeValue: false },
  });
  const read = readLesson(LESSON);
  if ('problems' in read) throw new Error(JSON.stringify(read.problems));
  checks = read.value.tasks[0]!.check;
  results = (await (await new LessonWorld().open(read.value)).check()).results!;
});

function textsOf(i: number, language: string): readonly string[] {
  const t = i18n.getFixedT(language);
  const texts = [checkLabel(checks[i]!, t), foundOf(checks[i]!, results[i]!, t)];
  return texts.map((text) => plainText(text as string));
}

describe('the texts of a check', () => {
  it.each(CASES.map((c, i) => [...c, i] as const))('%s', (_, label, found, i) => {
    expect(textsOf(i, 'en')).toEqual([label, found]);
  });

  it('are Korean in Korean', () => {
    expect(textsOf(3, 'ko')).toEqual([
      'deploy/web이 준비되었습니다',
      '준비된 Pod는 1개 중 0개입니다.',
    ]);
    expect(textsOf(5, 'ko')).toEqual([
      'deploy/web이 있습니다 · spec.replicas 값이 2입니다',
      '값이 1입니다.',
    ]);
  });
});
