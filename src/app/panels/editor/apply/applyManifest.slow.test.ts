import { beforeAll, expect, it } from 'vitest';
import { applyText } from '../../../../clients/kubectl/apply/applyText.ts';
import { SkippedObjects } from '../../../../clients/kubectl/client/SkippedObjects.ts';
import { scenarioConfig } from '../../../../course/scenarios/scenarios.ts';
import { LessonWorld } from '../../../../tooling/testing/LessonWorld.ts';
import { appliedOf } from './applyManifest.ts';
import { tally } from './tally.ts';
import { setVerdicts, useEditor } from '../../../base/stores/editorStore.ts';
import { isCausedByRejection } from '../../../base/stores/rejections.ts';

const world = new LessonWorld();
const skipped = new SkippedObjects();
beforeAll(() => world.order({ ask: 'start', config: scenarioConfig('small', 1), paused: true }));

async function apply(text: string) {
  return appliedOf(
    await applyText(text, { ...world.transport, skipped }, { namespace: 'default' }),
    text,
  );
}

const pod = (name: string, more = ''): string => `apiVersion: v1
kind: Pod
metadata:
  name: ${name}
spec:
  containers:
  - name: c
    image: nginx:1.27
${more}`;

it.each([
  ['text that is no YAML', 'a: [1, 2\nb: 3', 2, "line 1: did not find expected ',' or ']'"],
  ['an unknown kind', pod('x').replace('Pod', 'Pot'), 2, 'no matches for kind "Pot"'],
  [
    'an unknown field',
    pod('x', '    imagePullPolice: Always\n'),
    9,
    'unknown field "spec.containers[0].imagePullPolice"',
  ],
  ['a wrong type', pod('x', '    ports: [{ containerPort: http }]\n'), 9, 'containerPort'],
  [
    'a tab',
    pod('x').replace('  name', '\tname'),
    4,
    'line 4: found character that cannot start any token',
  ],
  ['a Korean name', pod('우분투'), 4, 'Invalid value: "우분투": a lowercase RFC 1123 subdomain'],
  ['an empty document', '# nothing\n', 1, 'no objects'],
  [
    'a megabyte',
    `apiVersion: v1\nkind: ConfigMap\nmetadata: { name: big }\ndata: { k: ${'x'.repeat(1_100_000)} }\n`,
    3,
    'Too long',
  ],
])('refuses %s at its line', async (_, text, line, message) => {
  const { verdicts, subject } = await apply(text);
  expect(verdicts[0]).toMatchObject({ ok: false, line, message: expect.stringContaining(message) });
  expect(subject).toBe('');
});

it('takes anchors, aliases and Windows line ends', async () => {
  const text = pod('crlf').replace('name: c\n', 'name: &n c\n    env: [{ name: A, value: *n }]\n');
  expect(await apply(text.replaceAll('\n', '\r\n'))).toMatchObject({
    verdicts: [
      {
        ok: true,
        line: 1,
        message: 'pod/crlf created',
        verb: 'created',
        object: 'Pod/default/crlf',
      },
    ],
    subject: 'Pod/default/crlf',
  });
});

it('offers to recreate an object only when nothing but an immutable field is refused', async () => {
  await apply(pod('fixed'));
  const text = pod('fixed', '    command: [sleep, 1d]\n');
  expect((await apply(text)).verdicts).toMatchObject([
    { ok: false, recreate: { object: 'Pod/default/fixed', text } },
  ]);
  const { verdicts } = await apply(`${text}    ports: [{ containerPort: 99999 }]\n`);
  expect(verdicts.map((v) => [v.ok, v.recreate])).toEqual(verdicts.map(() => [false, undefined]));
});

it('counts results by object, with what failed or changed first', async () => {
  const counts = async (...documents: string[]) =>
    tally((await apply(documents.join('---\n'))).verdicts);
  expect(await counts(pod('a'), pod('b'))).toEqual([{ verb: 'created', count: 2 }]);
  expect(await counts(pod('a'), pod('b').replace('1.27', '1.28'))).toEqual([
    { verb: 'configured', count: 1, only: 'pod/b configured' },
    { verb: 'unchanged', count: 1 },
  ]);
  expect(await counts('# nothing\n')).toEqual([]);
  const twoMistakes = pod('C', '    ports: [{ containerPort: 99999 }]\n');
  expect(await counts(pod('d'), twoMistakes)).toEqual([
    { verb: 'failed', count: 1 },
    { verb: 'created', count: 1 },
  ]);
});

it('tells the problems that follow from a rejection from the others', async () => {
  const user = (name: string): string =>
    pod(name, `    envFrom: [{configMapRef: {name: ${name}}}]\n`);
  const map = 'apiVersion: v2\nkind: ConfigMap\nmetadata: {name: refused}\n';
  const { verdicts } = await apply([map, user('refused'), user('absent')].join('---\n'));
  setVerdicts(useEditor.getState().files[0]!.id, verdicts);
  await world.transport.sleep(10e6, new AbortController().signal);
  const found = (await world.order({ ask: 'problems' })).filter(
    ({ id }) => id === 'config-missing',
  );
  expect(Object.fromEntries(found.map((one) => [one.object, isCausedByRejection(one)]))).toEqual({
    'Pod/default/refused': true,
    'Pod/default/absent': false,
  });
});

it("names an operator's object that was skipped, also when its error is gone", async () => {
  const cluster = 'apiVersion: postgresql.cnpg.io/v1\nkind: Cluster\nmetadata: {name: db}\n';
  const user = pod('client', '    envFrom: [{secretRef: {name: db-app}}]\n');
  const { verdicts } = await apply([cluster, user].join('---\n'));
  await world.transport.sleep(10e6, new AbortController().signal);
  const found = await world.order({ ask: 'problems', skipped: skipped.all });
  const problem = found.find(({ at }) => at === 'Pod/default/client')!;
  expect(problem.says.en).toContain('would create the Secret `db-app` for the Cluster db');
  expect(verdicts.some(({ causes }) => causes?.(problem))).toBe(true);
});

it('counts an object as unchanged if kubectl says "configured" but nothing has changed', async () => {
  const text = 'apiVersion: v1\nkind: Secret\nmetadata: { name: same }\nstringData: { a: b }\n';
  await apply(text);
  const { verdicts } = await apply(text);
  expect(verdicts).toMatchObject([{ message: 'secret/same configured' }]);
  expect(tally(verdicts)).toEqual([{ verb: 'unchanged', count: 1 }]);
  const changed = await apply(text.replace('a: b', 'a: c'));
  expect(tally(changed.verdicts)).toMatchObject([{ verb: 'configured', count: 1 }]);
});
