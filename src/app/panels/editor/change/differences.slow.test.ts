import { readdirSync } from 'node:fs';
import { beforeEach, expect, it } from 'vitest';
import { applyText } from '../../../../clients/kubectl/apply/applyText.ts';
import { BUILT_IN_COURSES } from '../../../../course/lessons/builtInCourses.ts';
import { LessonWorld } from '../../../../tooling/testing/LessonWorld.ts';
import { setVerdicts } from '../../../base/stores/editorStore.ts';
import { differencesOf } from './differences.ts';

const world = new LessonWorld();
const TEMPLATES = readdirSync(new URL('../../../../course/scenarios/templates', import.meta.url))
  .filter((name) => name.endsWith('.yaml'))
  .map((name) => name.replace('.yaml', ''));

/** Values that the API server stores in another form, leaves out or adds to. */
const TEXT = `apiVersion: v1
kind: Pod
metadata: { name: web, creationTimestamp: null, labels: { app: web, tier: "" }, annotations: {} }
spec:
  hostNetwork: false
  tolerations: [{ key: gpu, operator: Exists }]
  volumes: [{ name: cache, emptyDir: }]
  containers:
    - name: web
      image: nginx:1.27
      args: []
      env: [{ name: A, value: "" }]
      ports: [{ containerPort: 53 }, { containerPort: 53, protocol: UDP }]
      resources: { limits: { cpu: 0.5, memory: 1024Mi } }
status: {}
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec: { type: NodePort, clusterIP: "", ports: [{ port: 80, targetPort: 0 }] }
---
apiVersion: v1
kind: Secret
metadata: { name: web }
stringData: { password: 비밀 }
---
apiVersion: autoscaling/v1
kind: HorizontalPodAutoscaler
metadata: { name: web }
spec: { maxReplicas: 2, targetCPUUtilizationPercentage: 50, scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: web } }
`;

async function apply(text: string): Promise<readonly string[]> {
  const results = await applyText(text, world.transport, { namespace: 'default' });
  const stored = results.filter(({ verb }) => verb !== 'failed').map(({ key }) => key);
  setVerdicts(
    1,
    stored.map((object) => ({ ok: true, line: 1, message: '', object })),
  );
  await world.advance(2);
  return stored;
}

const differences = (text: string) =>
  differencesOf({ id: 1, name: 'web.yaml', text }, (keys) =>
    world.order({ ask: 'currentObjects', keys }),
  );

beforeEach(async () => {
  setVerdicts(1, []);
  await world.open(BUILT_IN_COURSES[0]!.lessons[0]!);
});

it.each(TEMPLATES)('the template %s does not differ once it is applied', async (name) => {
  const text = await world.template(name);
  await apply(text);
  expect(await differences(text)).toEqual([]);
});

it('a file does not differ before its Apply, or by what the API server normalizes', async () => {
  expect(await differences(TEXT)).toEqual([]);
  expect(await apply(TEXT)).toHaveLength(4);
  expect(await differences(TEXT)).toEqual([]);
});

it.each(['default', 'earlier'])(
  'serviceAccount: %s is no difference beside serviceAccountName',
  async (old) => {
    const text = TEXT.replace(
      'hostNetwork: false',
      `serviceAccountName: default\n  serviceAccount: ${old}`,
    );
    await apply(text);
    expect(await differences(text)).toEqual([]);
    expect(await differences(text.replace('Name: default', 'Name: other'))).toEqual([
      { sort: 'value', line: 5, name: 'serviceAccountName', value: 'default' },
    ]);
  },
);

it.each([
  [
    'set image pod/web web=nginx:1.28',
    [{ sort: 'value', line: 10, name: 'image', value: 'nginx:1.28' }],
  ],
  ['label pod web app-', [{ sort: 'field', line: 3, name: 'app' }]],
  ['label pod web extra=yes', []],
  ['annotate pod web kubectl.kubernetes.io/last-applied-configuration=x --overwrite', []],
  ['delete service web', [{ sort: 'object', line: 19, name: 'Service web' }]],
])('kubectl %s is reported if Apply would revert it', async (command, expected) => {
  await apply(TEXT);
  expect(await world.run(`kubectl ${command}`)).toMatchObject({ ok: true });
  expect(await differences(TEXT)).toEqual(expected);
});

it.each([
  ['cpu: 0.5', 'cpu: 0.6', { sort: 'value', line: 14, name: 'cpu', value: '500m' }],
  ['app: web, ', '', { sort: 'value', line: 3, name: 'app', value: 'web' }],
  ['비밀', 'other', { sort: 'nested', line: 25, name: 'password' }],
])('an unapplied edit of %s is reported at its line', async (old, typed, expected) => {
  await apply(TEXT);
  expect(await differences(TEXT.replace(old, typed))).toEqual([expected]);
});
