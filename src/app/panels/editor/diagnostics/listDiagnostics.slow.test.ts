import { beforeAll, expect, it } from 'vitest';
import { withoutPatch } from '../../../../help/errors/withoutPatch.ts';
import { applyText } from '../../../../clients/kubectl/apply/applyText.ts';
import { findMistakes } from '../../../../clients/kubectl/repair/findMistakes.ts';
import type { Finding } from '../../../../protocol/problems.ts';
import { scenarioConfig } from '../../../../course/scenarios/scenarios.ts';
import { LessonWorld } from '../../../../tooling/testing/LessonWorld.ts';
import type { Rejection } from '../../../base/stores/rejections.ts';
import { appliedOf } from '../apply/applyManifest.ts';
import { adviceFor } from './advice.ts';
import type { Help, Sources } from './listDiagnostics.ts';
import { indexAt, listDiagnostics } from './listDiagnostics.ts';
import { problemDiagnostics } from './problemDiagnostics.ts';
import { currentRejection } from './textDiagnostics.ts';

const WEB = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  selector:
    matchLabels: { app: web }
  template:
    metadata:
      labels: { app: web }
    spec:
      containers:
        - name: web
          image: nginx:1.27
          ports:
            - containerPort: 80
          resources:
            limits:
              memory: 128Mi
`;

const PROBLEM = {
  id: 'oom-killed',
  object: 'Deployment/default/web',
  field: ['spec', 'template', 'spec', 'containers', 0, 'resources', 'limits', 'memory'],
  tone: 'red',
  says: { en: 'It needs more memory.' },
  remedy: { do: 'line' },
} as unknown as Finding;

const world = new LessonWorld();
beforeAll(() => world.order({ ask: 'start', config: scenarioConfig('small', 1), paused: true }));

async function errorsOf(text: string): Promise<readonly Rejection[]> {
  const { verdicts } = appliedOf(
    await applyText(text, world.transport, { namespace: 'default' }),
    text,
  );
  return verdicts.flatMap((verdict) => (verdict.ok ? [] : { ...verdict, file: 'web.yaml' }));
}

function list(
  text: string,
  more: Partial<Sources> = {},
  help: Help = 'all',
  language: 'en' | 'ko' = 'en',
) {
  const advice = [...findMistakes(text).mistakes, ...adviceFor(text)];
  const none = { rejections: [], fromCluster: [], problemCount: 0, typed: 0 };
  return listDiagnostics({ name: 'web.yaml', text, advice, ...none, ...more }, help, language);
}

const problemsIn = (text: string, stored = {}) =>
  problemDiagnostics([PROBLEM], { text, namespace: 'default', stored }, 'en');

it.each([
  ['image', '  image', 14, 'lines up with `name`'],
  ['  name', '\tname', 4, 'contains tabs'],
  [/^/, 'yaml\nCopy code\n', 1, 'from a chat'],
  [/ {2}selector.*/s, '  ...\n', 6, 'is an excerpt'],
  ['apps/v1', 'v1', 1, 'is `apps/v1`'],
  ['Deployment', 'Website', 2, 'no kind called `Website`'],
  ['kind: Deployment\n', '', 1, 'needs apiVersion and kind'],
  ['name: web', 'name: 웹', 4, 'lowercase letters'],
  ['app: web', 'app: shop', 7, 'has the label `app: web`'],
  ['labels: { app: web }', 'labels:\n        app: shop', 11, 'asks for `app: web`'],
  [/ +image.*\n/, '', 13, 'needs the field `image`'],
  [' nginx:1.27', '', 14, '`image` needs a value'],
  ['ports', 'port', 15, 'Did you mean `ports`?'],
  ['80', '80800', 16, 'between 1 and 65535'],
  [/resources:.*/s, 'resources: 128Mi\n', 17, 'limits, requests'],
  ['128Mi', '128mb', 19, 'write `128Mi`'],
  [/$/, '            requests: { memory: 1Gi }', 20, 'cannot exceed its limit'],
  [/$/, '          livenessProbe: { periodSeconds: 1 }', 20, 'handler type'],
  [/$/, '        - { name: web, image: redis }', 20, 'Duplicate value'],
  [/$/, '      restartPolicy: Never', 20, '`Always`'],
])('lists %s → %j once, and alike before and after Apply', async (right, wrong, line, said) => {
  const text = WEB.replace(right, wrong);
  const expected = {
    line,
    tone: 'red',
    number: 1,
    sentence: expect.stringContaining(said) as string,
  };
  expect(list(text)).toMatchObject([expected]);
  const rejections = await errorsOf(text);
  const { message } = rejections[0]!;
  expect(list(text, { rejections })).toMatchObject([{ ...expected, message }]);
  expect(message).toContain(list(text)[0]!.message ?? '');
  expect(list(text, {}, 'all', 'ko')[0]!.sentence).not.toMatch(/[a-z]+ [a-z]+/);
});

it.each([
  ['a missing dash', '- containerPort', 'containerPort', 16, 'cannot restore'],
  ['a misspelled field', 'limits', 'limit', 18, 'strict decoding error: unknown field'],
  ['a quoted number', ': 80', ': "80"', 16, 'int32'],
])('lists %s in an update once, and not the whole patch', async (_, right, wrong, line, said) => {
  const stored = WEB.replace('name: web', 'name: stored');
  expect(await errorsOf(stored)).toEqual([]);
  const text = stored.replace(right, wrong);
  const rejections = await errorsOf(text);
  const listed = list(text, { rejections });
  expect(listed).toMatchObject([{ line, message: rejections[0]!.message }]);
  expect(withoutPatch(listed[0]!.message!)).toMatch(new RegExp(`^… [^{]*${said}`));
});

it.each([
  ['name: web', 'name:web'],
  ['name: web', 'nmae: web'],
  ['  name: web', 'name: web'],
  ['metadata:', 'metdata:'],
])('lists %j → %j with its repair, and not as a missing name', async (right, wrong) => {
  const text = WEB.replace(right, wrong);
  const rejections = await errorsOf(text);
  expect(rejections[0]!.message).toContain('name may not be empty');
  expect(list(text, { rejections })).toMatchObject([{ repair: { do: 'edit' } }]);
});

it.each(['metadata:\n  name:', 'metadata:\n  labels: { a: b }', ''])(
  'names `metadata.name` once for %j, before and after Apply',
  async (metadata) => {
    const text = WEB.replace('metadata:\n  name: web', metadata);
    const expected = [{ sentence: expect.stringContaining('`metadata.name`') as string }];
    expect(list(text)).toMatchObject(expected);
    expect(list(text, { rejections: await errorsOf(text) })).toMatchObject(expected);
  },
);

it('keeps the message of an invalid value beside an update that cannot be decoded', async () => {
  const stored = WEB.replace('name: web', 'name: decoded');
  expect(await errorsOf(stored)).toEqual([]);
  const text = stored
    .replace('limits', 'limit')
    .replace(/^( *)ports:/m, '$1imagePullPolicy: always\n$&');
  const messages = list(text, { rejections: await errorsOf(text) }).map(({ message }) => message);
  expect(messages).toEqual([
    expect.stringContaining('Unsupported value: "always"'),
    expect.stringContaining('unknown field'),
  ]);
});

it('keeps an error that only the cluster knows with its document, until that is edited', async () => {
  const text = WEB.replace('name: web', 'name: web\n  namespace: shop');
  const [error] = await errorsOf(text);
  expect(list(text)).toEqual([]);
  expect(list(text, { rejections: [error!] })[0]!.sentence).toContain('namespace does not exist');
  expect(currentRejection(error!, `# Mine\n---\n${text}`)!.line).toBe(error!.line + 2);
  expect(currentRejection(error!, text.replace('shop', 'default'))).toBeUndefined();
});

it('drops a problem while its field is edited', async () => {
  await errorsOf(WEB);
  const stored = await world.order({ ask: 'currentObjects', keys: [PROBLEM.object] });
  const lines = (text: string) => problemsIn(text, stored).map(({ line }) => line);
  expect([WEB, WEB.replace('128', '256'), `\n${WEB}`].map(lines)).toEqual([[19], [], [20]]);
});

const MANY = [
  ['128Mi', '128m'],
  ['80', '80800'],
  ['ports', 'port'],
  ['image', '  image'],
]
  .map(([right, wrong]) => WEB.replace(right!, wrong!))
  .join('---\n');
const listMany = (help: Help) =>
  list(MANY, { fromCluster: problemsIn(WEB), problemCount: 2 }, help);

it('orders by group, and leaves problems their numbers in the diagram', () => {
  expect(listMany('all').map(({ group, number }) => [group, number])).toEqual([
    ['syntax', 3],
    ['rejection', 4],
    ['rejection', 5],
    ['problem', 1],
    ['note', undefined],
  ]);
});

it('shows the problem at the caret, unless the file has a syntax error', () => {
  const fromCluster = problemsIn(WEB);
  expect(indexAt(list(WEB, { fromCluster }), 19)).toBe(0);
  const listed = list(WEB.replace('image', '  image'), { fromCluster });
  expect(listed).toMatchObject([{ line: 14 }, { line: 19 }]);
  expect([14, 19].map((line) => indexAt(listed, line))).toEqual([0, -1]);
});

it('has only syntax and field names in a task that withholds help, and no repair in an exam', () => {
  expect(listMany('form').map(({ code }) => code)).toEqual(['align', 'slip']);
  expect(listMany('bare')).toMatchObject(
    [74, 55].map((line) => ({ line, code: 'misfit', repair: undefined })),
  );
});

it.each([
  ['image', '  image'],
  ['  name', '\tname'],
])('keeps a line that was typed since when it repairs %s → %j', (right, wrong) => {
  const text = WEB.replace(right, wrong);
  const { repair } = list(text)[0]!;
  expect(repair?.do === 'edit' && repair.edited(`${text}  repl`)).toBe(`${WEB}  repl`);
});
