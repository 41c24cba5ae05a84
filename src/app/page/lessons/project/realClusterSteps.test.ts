import { expect, it } from 'vitest';
import article from '../../../../course/scenarios/lectures/real-cluster.yaml?raw';
import type { Translate } from '../../../base/kit/translate.ts';
import type { TaskButton } from '../../../base/stores/lessonStore.ts';
import en from './project.en.json';
import ko from './project.ko.json';
import { realClusterSteps } from './realClusterSteps.ts';

const service = (name: string, port: unknown): string =>
  JSON.stringify({
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name },
    spec: { ports: [{ port }] },
  });

const POD = `apiVersion: v1
kind: Pod
metadata: { name: web }
spec: { containers: [{ ports: [{ containerPort: 9898 }] }] }`;

const INGRESS = `apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: shop }
spec: { rules: [{ http: { paths: [{ backend: { service: { name: front } } }] } }] }`;

function stepsFor(...texts: string[]): string {
  const files = Object.fromEntries(texts.map((text, n) => [`shop/${n}.yaml`, text]));
  return realClusterSteps(
    new Map([['shop', files]]),
    ((key: string) => key) as Translate<'project'>,
  );
}

it.each([
  ['pod/web 8081:9898', [POD]],
  ['service/web 8081:80', [service('web', 80), service('cart', 6379), POD]],
  ['service/front 8081:81', [service('front', 81), service('web', 80), INGRESS]],
])('forwards %s, after checking the context', (target, texts) => {
  expect(stepsFor(...texts)).toMatch(
    new RegExp(`current-context.*apply -f shop/.*port-forward ${target}\n.*kind delete`, 's'),
  );
});

it('explains only the kinds that the files have', () => {
  expect(stepsFor(INGRESS)).toContain('readme.Ingress');
  expect(stepsFor(POD)).not.toContain('readme.Ingress');
});

it.each(['`curl.exe`', '`sudo`', 'WSL', '`wsl --update`', 'cloud-provider-kind/releases'])(
  'has the note with %s in both languages, as the article does',
  (note) => {
    for (const text of [article, JSON.stringify(en), JSON.stringify(ko)])
      expect(text).toContain(note);
  },
);

it('forwards the same port as the article, and not that of `minikube tunnel`', () => {
  expect(article).toContain(/kubectl port-forward .*/.exec(stepsFor(service('web', 80)))![0]);
  expect(article).not.toContain('8080');
});

it('warns of two objects with one name', () => {
  expect(stepsFor(INGRESS, INGRESS)).toContain('readme.repeated');
  expect(stepsFor(POD, service('web', 80))).not.toContain('readme.repeated');
});

it('puts nothing into a command that is not a name or a port', () => {
  expect(stepsFor(service('a; reboot', 80), service('b', '$(reboot)'), 'a: [')).not.toContain(
    'reboot',
  );
});

const button = (request: string, method = 'GET', body?: string): TaskButton => ({
  label: 'Buy\n```',
  responses: {},
  request,
  method,
  body,
});

function stepsWith(...buttons: TaskButton[]): string {
  return realClusterSteps(
    new Map([['shop', { 'shop/web.yaml': service('web', 80) }]]),
    ((key: string, values?: { label?: string }) =>
      `${key} ${values?.label ?? ''}`.trim()) as Translate<'project'>,
    new Map(),
    new Map([['shop', buttons]]),
  );
}

it("has the requests of the lesson's buttons as commands, which only call the forwarded port", () => {
  const steps = stepsWith(
    button('deployment/web:9898/cache/cart'),
    button('http://shop.example.com/cache/cart?n=1', 'POST', '책 2권'),
    button('service/other:80/'),
  );
  expect(steps.match(/^curl .*/gm)).toEqual([
    'curl -i "http://localhost:8081/cache/cart"',
    'curl -i -X POST --data-raw "책 2권" "http://localhost:8081/cache/cart?n=1"',
  ]);
  expect(steps).not.toContain('readme.noCommand');
  expect(stepsWith()).not.toContain('readme.buttons');
});

it('names a button whose request some shell would misread, and prints no command for it', () => {
  const bodies = [
    'x & calc',
    '%PATH%',
    '$HOME',
    '`a`',
    'a"b',
    'a”b',
    'aʺb',
    'a\\',
    'a!',
    'a\nb',
    '',
  ];
  for (const unsafe of [
    button('service/web:80/$(reboot)'),
    ...bodies.map((body) => button('service/web:80/', 'PUT', body)),
  ]) {
    expect(stepsWith(unsafe)).toContain('\n\nreadme.noCommand Buy\n\n##');
    expect(stepsWith(unsafe)).not.toContain('curl');
  }
});
