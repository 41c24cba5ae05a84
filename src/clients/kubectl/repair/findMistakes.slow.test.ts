import { expect, it } from 'vitest';
import { manifestAdvice } from '../../../help/errors/manifestAdvice.ts';
import { findMistakes, searchSteps, WORK_MAX } from './findMistakes.ts';
import { gatewayKinds } from './gatewayKinds.ts';
import { repairedText } from './repairedText.ts';
import { stillOpen } from './whileTyping.ts';

const POD = `apiVersion: v1
kind: Pod # the kind
metadata:
  name: web
  labels: { Name: web }
spec:
  restartPolicy: Always
  containers:
    - name: web
      image: nginx:1.27
      imagePullPolicy: IfNotPresent
      ports: [{ containerPort: 80, protocol: "TCP" }]
      args: ["-v"] # it's verbose
      env:
        - name: PORT
          value: "80" # a string
      resources:
        limits: # at most
          memory: 128Mi
          cpu: 500m
`;
const head = (apiVersion: string, kind: string) => `apiVersion: ${apiVersion}\nkind: ${kind}\n`;
const mistakesIn = (text: string) => findMistakes(text).mistakes;
const fixes = (text: string) =>
  mistakesIn(text).flatMap((one) => (one.edit ? repairedText(text, one) : []));

it.each([
  ['Pod', 'pod'],
  ['Pod', 'Pods'],
  ['kind:', 'Kind:'],
  ['apiVersion', 'apiversion'],
  ['v1', 'V1'],
  ['v1', 'apps/v1'],
  ['metadata', 'metdata'],
  ['containers', 'container'],
  ['containerPort', 'containerport'],
  ['containerPort', 'container_port'],
  ['image:', 'imgae:'],
  ['Always', 'always'],
  ['IfNotPresent', 'IfNotPresnt'],
  ['TCP', 'tcp'],
  ['image:', '  image:'],
  ['image: ', 'image:'],
  ['image:', '- image:'],
  ['  image:', '- image:'],
  ['- name: web', '  name: web'],
  ['- name: web', '-name: web'],
  ['limits:', 'limits'],
  ['  cpu', 'cpu'],
  ['"80"', '80'],
  ['"80"', '"80'],
  ['"80"', `"80'`],
  ['"-v"]', '"-v"'],
  ['["-v"]', '"-v"'],
  [': 80', ': "80"'],
  ['Name: web', 'Name:web'],
  ['name: web', 'name: Web'],
  ['memory', 'memroy'],
  ['128Mi', '128mb'],
  ['128Mi', '128m'],
  ['500m', '500Mi'],
])('restores %s from %s and changes nothing else', (right, wrong) => {
  const typed = POD.replace(right, wrong);
  expect(fixes(typed)).toEqual([POD]);
  const third = (text: string) => `${POD}---\n${POD}---\n${text}`.replaceAll('\n', '\r\n');
  expect(fixes(third(typed))).toEqual([third(POD)]);
});

it('evens out the object whose indentation it repairs, and no other', () => {
  const staircase = `${head('v1', 'Pod')}metadata:
    name: web
spec:
        # one is enough
        containers:
              - name: web
                      image: nginx
                args:
                - |
                    if:
                         then
`;
  const even = `${head('v1', 'Pod')}metadata:
  name: web
spec:
  # one is enough
  containers:
    - name: web
      image: nginx
      args:
      - |
          if:
               then
`;
  const other = `${head('v1', 'Namespace')}metadata:\n   name: shop\n---\n`;
  for (const end of ['\n', '\r\n'])
    expect(fixes((other + staircase).replaceAll('\n', end))).toEqual([
      (other + even).replaceAll('\n', end),
    ]);
});

it.each([
  ['v1', 'Deployment', 'apps/v1'],
  ['extensions/v1beta1', 'Ingress', 'networking.k8s.io/v1'],
  ['networking.k8.io/v1', 'Ingress', 'networking.k8s.io/v1'],
  ['batch/v1beta1', 'CronJob', 'batch/v1'],
])('replaces %s of a %s by %s', (typed, kind, meant) => {
  expect(mistakesIn(head(typed, kind))).toMatchObject([
    { code: 'apiVersion', line: 1, params: { typed, meant, kind } },
  ]);
  expect(fixes(head(typed, kind))).toEqual([head(meant, kind)]);
});

it.each([
  ['extensions/v1beta1', 'Deployment'],
  ['extensions/v1beta1', 'DaemonSet'],
  ['extensions/v1beta1', 'ReplicaSet'],
  ['apps/v1beta1', 'StatefulSet'],
])('adds the selector that %s did not require of a %s', (old, kind) => {
  const file = (version: string, spec: string) =>
    `${POD}---\n${head(version, kind)}spec: # mine\n${spec}---\n${POD}`;
  const template = '  template:\n    metadata:\n      labels: { app: web }\n';
  const selector = '  selector:\n    matchLabels:\n      app: web\n';
  expect(fixes(file(old, template))).toEqual([file('apps/v1', template + selector)]);
  for (const kept of [selector.replace('web', 'own') + template, '  template: {}\n'])
    expect(fixes(file(old, kept))).toEqual([file('apps/v1', kept)]);
});

it('finds the slips below a mistyped kind and field, each at its line', () => {
  const typed = POD.replace('Pod', 'pod').replace('spec', 'Spec').replace('TCP', 'Tcp');
  const found = mistakesIn(typed).map(({ line, params }) => `${line} ${params['meant']}`);
  expect(found).toEqual(['2 Pod', '6 spec', '12 TCP']);
});

it.each([
  ['a correct manifest', POD],
  ['an unknown kind', head('example.com/v1', 'Widget')],
  ['a custom resource with the name of a built-in kind', head('serving.knative.dev/v1', 'Service')],
  ['a custom resource with a similar name', head('example.com/v1', 'Pot')],
  ['another served version', `${head('autoscaling/v1', 'HorizontalPodAutoscaler')}spec: {}`],
  ['a template', POD.replace('128Mi', '{{ .Values.memory }}')],
  [
    'a projected token',
    `${POD}  volumes: [{ name: a, projected: { sources: [serviceAccountToken: { path: a }] } }]`,
  ],
  ['anchors', POD.replace('labels: {', 'annotations: &a { a: b }\n  labels: { <<: *a,')],
])('finds nothing in %s', (_, text) => {
  expect(mistakesIn(text)).toEqual([]);
});

it.each([
  ['restartPolicy', 'policy', '“spec” has no field called “policy”'],
  [/ports: .*/, 'port: 80', 'no field called “port”'],
  ['imagePullPolicy', 'images', 'no field called “images”'],
  ['imagePullPolicy', 'image', 'more than once'],
  ['Always', 'Sometimes', 'one of Always, OnFailure, Never'],
  ['TCP', 'TDP', 'one of TCP, UDP, SCTP'],
  [': 80', ': 80800', 'between 1 and 65535'],
  ['128Mi', '128', 'only 128 bytes'],
  [/ +limits.*\n/, '', '“resources” has no field called “memory”'],
  [/$/, '    securityContext: { runAsUser: 1 }\n', 'more than one of the blocks'],
])('offers no guess when %s becomes %j', (right, wrong, known) => {
  const text = POD.replace(right, wrong);
  expect(mistakesIn(text).map((one) => manifestAdvice(one).en)).toEqual([
    expect.stringContaining(known),
  ]);
  expect(fixes(text)).toEqual([]);
});

it('names the line to move, the distance and the line to align with', () => {
  const [mistake] = mistakesIn(POD.replace('image:', '  image:'));
  expect(mistake!.line).toBe(10);
  expect(manifestAdvice(mistake!)).toEqual({
    en: 'Move “image” 2 spaces to the left so that it lines up with “name”.',
    ko: 'image 줄을 2칸 앞으로 당겨 name에 맞추세요.',
  });
});

it.each([
  ['\n    matchLabels: # Pods\n      app: web # mine', '\n    # Pods\n    app: web # mine'],
  [' { matchLabels: { app: web } }', ' { app: web }'],
  ['\n    - app: web', '\n    app: web'],
  ['\n  app: web\n  tier: front', '\n    app: web\n    tier: front'],
])('repairs the selector %j of a Service', (wrong, right) => {
  const service = `${head('v1', 'Service')}metadata: { name: web }\nspec:\n  ports: [{ port: 80 }]\n  selector:`;
  expect(fixes(service + wrong)).toEqual([service + right]);
});

it.each(['', '--\n', '----\n', '  ---\n'])('separates two objects with %j between them', (line) => {
  expect(fixes(POD + line + POD)).toEqual([`${POD}---\n${POD}`]);
});

it('removes the quotes that turn a port number into a name', () => {
  const probed = `${POD}      livenessProbe: { tcpSocket: { port: 81 } }\n`;
  expect(fixes(probed.replace('81', '"81"'))).toEqual([probed]);
});

it('leads out of the steps that spaces make on top of automatic indentation', () => {
  const text = `${head('v1', 'Pod')}metadata:
    name: tea
    spec:
        containers:
            - name: tea
                  image: nginx
`;
  expect(mistakesIn(text)).toMatchObject([{ line: 5, code: 'align' }]);
  expect(fixes(text).map(mistakesIn)).toEqual([[]]);
});

it.each([
  ['  volumes:\n    - name: data\n      emptyDir: {}\n', 0],
  ['  volumes:\n    - name: data\n      emptyDir: {}\n', 2],
  ['  volumes:\n    - name: a\n      emptyDir: {}\n    - name: b\n      emptyDir: {}\n', 2],
  ['  nodeSelector:\n    disk: ssd\n', 2],
  ['  nodeName: worker-1\n', 2],
])('lifts %j out from between a key and its list, %i columns too deep', (field, depth) => {
  const key = '  containers:\n';
  const typed = POD.replace(key, key + field.replace(/^(?=.)/gm, ' '.repeat(depth)));
  expect(fixes(typed)).toEqual([POD.replace(key, field + key)]);
});

it('offers a repair for each of two syntax errors', () => {
  const [first, second] = [POD.replace('image:', '  image:'), POD.replace('limits:', 'limits')];
  expect(fixes(second.replace('image:', '  image:'))).toEqual([second, first]);
});

it('counts each line of a moved block as part of its mistake', () => {
  const text = POD.replace(/ {2}(limits|memory|cpu)/g, '$1');
  const isPart = (line: number) => stillOpen(mistakesIn(text), text, line, []).length === 0;
  expect([17, 18, 19, 20, 21].filter(isPart)).toEqual([18, 19, 20]);
});

it('checks the kinds of Gateway API by their definitions', () => {
  const gateway = `${head('gateway.networking.k8s.io/v1', 'Gateway')}metadata: { name: edge }
spec:
  gatewayClassName: kubarium
  listeners: [{ name: http, protocol: HTTP, port: 80 }]`;
  const codes = (right: string, wrong: string) =>
    findMistakes(gateway.replace(right, wrong), gatewayKinds()).mistakes.map(({ code }) => code);
  expect(codes('/v1', '/v1beta1')).toEqual([]);
  expect(codes('port', 'prot')).toEqual(['slip']);
  expect(codes('80', '80000')).toEqual(['invalid']);
  expect(codes(', port: 80', '')).toEqual(['required']);
});

it('reads an empty property of a definition as an empty schema', () => {
  const definition = `${head('apiextensions.k8s.io/v1', 'CustomResourceDefinition')}spec:
  versions: [{ name: v1, schema: { openAPIV3Schema: { properties: { a:, b: { additionalProperties: { properties: { c: } } } } } } }]`;
  expect(mistakesIn(definition)[0]!.subject).toBe('missing');
});

it('reads a long file in steps, and after an edit only the changed document', () => {
  const text = Array.from({ length: 100 }, (_, i) => POD.replace('web', `web-${i}`)).join('---\n');
  expect([...searchSteps(text, [])]).not.toHaveLength(0);
  expect(searchSteps(text.replace('TCP', 'tcp'), []).next().value?.mistakes).toHaveLength(1);
});

it('[KC91] bounds the work for 200 kB of mistakes, and still places each', () => {
  const { mistakes, work } = findMistakes(`${POD.replace('image:', '  image:')}---\n`.repeat(500));
  expect(work).toBeLessThan(2 * WORK_MAX);
  expect(mistakes).toHaveLength(500);
  expect([mistakes[0]!.code, mistakes.at(-1)!.code]).toEqual(['align', 'syntax']);
});
