import builtIn from 'virtual:kubernetes-schema';
import { expect, it } from 'vitest';
import { applyText } from '../../../../clients/kubectl/apply/applyText.ts';
import { scenarioConfig } from '../../../../course/scenarios/scenarios.ts';
import { LessonWorld } from '../../../../tooling/testing/LessonWorld.ts';
import { activeFile, setFiles, useEditor } from '../../../base/stores/editorStore.ts';
import { hideCauses } from '../../../base/stores/lessonStore.ts';
import type { ObjectPart } from '../../../base/stores/matchStore.ts';
import { findMatches } from './findMatches.ts';
import type { MatchSources } from './Manifests.ts';
import { revealPart } from './revealPart.ts';

const WEB = `apiVersion: apps/v1
kind: Deployment
metadata: { name: web, labels: { app: web } }
spec:
  selector:
    matchLabels: { app: web }
  template:
    metadata:
      labels:
        app: web
    spec:
      serviceAccountName: web
      containers:
        - name: web
          image: nginx
          ports: [{ name: http, containerPort: 80 }]
          readinessProbe: { httpGet: { port: http } }
          envFrom: [{ secretRef: { name: web } }]
          env:
            - { name: USER, value: web }
            - { name: API_HOST, value: web.default }
            - name: PASSWORD
              valueFrom: { secretKeyRef: { name: web, key: password } }
          volumeMounts: [{ name: web, mountPath: /data }]
      volumes: [{ name: web, persistentVolumeClaim: { claimName: web } }]`;

const object = (version: string, kind: string, rest = ''): string =>
  `apiVersion: ${version}\nkind: ${kind}\nmetadata: { name: web }\n${rest}`;

const SHOP = [
  WEB,
  object(
    'v1',
    'Service',
    'spec:\n  selector:\n    app: "web"\n  ports: [{ port: 81, targetPort: 80 }]',
  ),
  object('v1', 'Secret', 'stringData:\n  password: web\n  URL: web://web:web@web/web'),
  object('v1', 'ServiceAccount'),
  object(
    'v1',
    'PersistentVolumeClaim',
    'spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }',
  ),
  object(
    'networking.k8s.io/v1',
    'Ingress',
    'spec:\n  tls: [{ secretName: web }]\n  defaultBackend: { service: { name: web, port: { number: 81 } } }',
  ),
  object(
    'gateway.networking.k8s.io/v1',
    'HTTPRoute',
    'spec: { rules: [{ backendRefs: [{ name: web, port: 81 }] }] }',
  ),
  object(
    'autoscaling/v2',
    'HorizontalPodAutoscaler',
    'spec: { scaleTargetRef: { kind: Deployment, name: web } }',
  ),
  object(
    'policy/v1',
    'PodDisruptionBudget',
    'spec: { selector: { matchExpressions: [{ key: app, operator: In, values: [web] }] } }',
  ),
  `kind: NetworkPolicy
metadata: { name: web, namespace: dev }
spec:
  podSelector: { matchLabels: { app: web } }
  ingress: [{ from: [{ namespaceSelector: {}, podSelector: { matchLabels: { app: 'web' } } }] }]`,
];

const asFiles = (texts: readonly string[]) =>
  texts.map((text, id) => ({ id, name: `${id}.yaml`, text }));

const edited = (from: string, to: string) => SHOP.map((text) => text.replace(from, to));

/** Puts the caret after the first occurrence of some words. */
function after(words: string, texts = SHOP, more: Partial<MatchSources> = {}, isTyping = false) {
  const open = texts.find((text) => text.includes(words))!;
  const lines = open.slice(0, open.indexOf(words) + words.length).split('\n');
  const files = asFiles([...new Set([open, ...texts])]);
  return findMatches(
    { files, schema: builtIn, namespace: 'default', facts: undefined, problems: [], ...more },
    { line: lines.length - 1, column: lines.at(-1)!.length, isTyping },
  );
}

async function marked(...given: Parameters<typeof after>): Promise<string> {
  const { marks } = await after(...given);
  return marks
    .map(
      ({ kind, place, text, differs }) =>
        `${kind}:${place?.line ?? ''} ${text}${differs ? ` !${text.slice(...differs)}` : ''}`,
    )
    .join(', ');
}

async function applied(texts: readonly string[]): Promise<Partial<MatchSources>> {
  const world = new LessonWorld();
  await world.order({ ask: 'start', config: scenarioConfig('small', 1), paused: true });
  await applyText(texts.slice(0, 6).join('\n---\n'), world.transport, { namespace: 'default' });
  await world.advance(60);
  const { facts } = await world.order({ ask: 'application', open: [], known: 0 });
  return { facts, problems: await world.order({ ask: 'problems' }) };
}

it.each([
  ['app: "web', 'Service:6 app: "web", Deployment:10 app: web'],
  ['  selector', 'Deployment:6 app: web, Deployment:10 app: web'],
  [
    '        app',
    `Deployment:6 app: web, Deployment:10 app: web, Service:6 app: "web", PodDisruptionBudget:4 app, NetworkPolicy:5 app: 'web'`,
  ],
  ['values: [w', 'PodDisruptionBudget:4 app, Deployment:10 app: web'],
  ['targetPort', 'Service:7 80, Deployment:16 80'],
  ['{ port: 81', 'Ingress:6 81, Service:7 81, HTTPRoute:4 81'],
  ['port: http', 'Deployment:17 http, Deployment:16 http'],
  ['service: { name', 'Ingress:6 web, Service:3 web, Ingress:6 81, Service:7 81'],
  ['web, port: 81', 'HTTPRoute:4 81, Service:7 81, HTTPRoute:4 web, Service:3 web'],
  [
    'Service\nmetadata: { name',
    'Ingress:6 web, Service:3 web, HTTPRoute:4 web, Secret:6 web, Deployment:21 web.default',
  ],
  ['secretName', 'Ingress:5 web, Secret:3 web, Deployment:18 web, Deployment:23 web'],
  ['key: pass', 'Deployment:23 password, Secret:5 password'],
  ['  password', 'Deployment:23 password, Secret:5 password'],
  ['volumes: [{ name', 'Deployment:24 web, Deployment:25 web'],
  ['claimName', 'Deployment:25 web, PersistentVolumeClaim:3 web'],
  ['serviceAccountName', 'Deployment:12 web, ServiceAccount:3 web'],
  ['metadata: { name', 'HorizontalPodAutoscaler:4 web, Deployment:3 web'],
  ['- name: web', ''],
  ['labels: { app', ''],
  ['USER, value', ''],
  ['podSelector: { matchLabels: { app', ''],
])('marks by meaning and Namespace after %j', async (words, expected) => {
  expect(await marked(words)).toBe(expected);
});

it('marks only the host of a URL', async () => {
  expect((await after('URL')).marks[0]!.place!.column).toBe('  URL: web://web:web@w'.length);
});

it.each([
  ['app: "web"', 'app: wbe', 'Service:6 app: wbe !wbe, Deployment:10 app: web'],
  ['app: "web"', 'ap: web', 'Service:6 ap: web !ap, Deployment:10 app: web'],
  ['targetPort: 80', 'targetPort: 8080', 'Service:7 8080 !8080, Deployment:16 80'],
  ['port: 81, targetPort: 80', 'port: 82', 'Service:7 82 !82, Deployment:16 80, Ingress:6 81 !81'],
  ['port: http', 'port: 8080', 'Deployment:17 8080 !8080, Deployment:16 80'],
  ['key: password', 'key: pasword', 'Deployment:23 pasword !pasword, Secret:5 password'],
])('leads from %j as %j to the counterpart of its problem', async (right, wrong, expected) => {
  const texts = edited(right, wrong);
  const cluster = await applied(texts);
  expect(await marked(wrong, texts, cluster)).toBe(expected);
  expect(await marked(wrong, texts, cluster, true)).toBe('');
  expect(await marked(wrong, texts)).toBe('');
});

it('compares a workload with its own template, and helps with a line that is begun', async () => {
  expect(await marked('*name', edited('        app: web', '        app: *name'))).toBe('');
  expect(await marked('app: api', edited('        app: web', '        app: api'))).toBe(
    'Deployment:6 app: web !web, Deployment:10 app: api',
  );
  expect(await marked('selector:\n    a', edited('app: "web"', 'a'), {}, true)).toBe(
    'Deployment:10 app: web',
  );
});

it('knows from the diagram what no file has, and that a declared port is closed', async () => {
  const cluster = await applied(SHOP);
  expect(await after('targetPort', [SHOP[1]!], cluster)).toMatchObject({
    object: 'Service/default/web',
    parts: [
      { key: 'Service/default/web', is: 'targetPort', text: '80' },
      { key: 'Deployment/default/web', is: 'containerPort', text: '80' },
    ],
  });
  expect(await marked('targetPort', edited('Port: 80', 'Port: 90'), cluster)).toBe('');
});

it('names all open ports beside a closed one', async () => {
  const texts = SHOP.with(
    0,
    WEB.replace('nginx', 'stefanprodan/podinfo:6.14.1').replace('80', '9898'),
  );
  const { marks } = await after('targetPort', texts, await applied(texts));
  expect(marks[0]!.other!.text).toContain('9898');
});

it('finds the object at every colon of a text that is being typed', async () => {
  for (const { index } of [...WEB.matchAll(/:/g)].slice(4)) {
    const texts = SHOP.with(0, WEB.slice(0, index + 1));
    expect((await after(texts[0]!, texts, {}, true)).object).toBe('Deployment/default/web');
    expect(await marked('Service\nmetadata: { name', texts)).toContain('Service:3 web');
  }
});

it('reveals the line of a part beside an unreadable document, unless causes are hidden', () => {
  setFiles(asFiles(SHOP.map((text) => `${text}\n---\n{ a: [`)));
  const reveal = (kind: string, is: ObjectPart['is'], text: string): string => {
    revealPart({ key: `${kind}/default/web`, is, text });
    return `${activeFile(useEditor.getState()).name}:${useEditor.getState().lit.join()}`;
  };
  expect(reveal('Ingress', 'backend', 'web:81')).toBe('5.yaml:6');
  expect(reveal('Deployment', 'label', 'app=web')).toBe('0.yaml:10');
  expect(reveal('NetworkPolicy', 'name', 'web')).toBe('0.yaml:10');
  expect(useEditor.getState().reveal?.focus).toBe(false);
  hideCauses('lesson', true);
  expect(reveal('Service', 'port', '81')).toBe('0.yaml:10');
  hideCauses('lesson', false);
});
