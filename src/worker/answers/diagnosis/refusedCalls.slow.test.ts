import { describe, expect, it } from 'vitest';
import { DiagnosisLab } from '../../../tooling/testing/DiagnosisLab.ts';
import { plus, withPolicy } from '../../../tooling/testing/smallApp.ts';
import { ownApp } from '../../../tooling/testing/ownApp.ts';
import { sweep } from '../../../tooling/testing/sweep.ts';
import { plainProblem } from './wording.ts';

const loop = (line: string): string => `while true; do ${line}; sleep 10; done`;
const running = (image: string, line: string, more = {}) => ({
  containers: [{ name: 'main', image, command: ['sh', '-c', line], ...more }],
});
const asLister = (line: string) => ({
  serviceAccountName: 'lister',
  ...running('bitnami/kubectl', line),
});
const labels = { app: 'client' };
const client = (kind: string, spec: object): string =>
  plus({ [`${kind} client`]: `spec: ${JSON.stringify(spec)}` }, '');
const deployment = (spec: object): string =>
  client('apps/v1 Deployment', {
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec },
  });
function cronJob(spec: object, schedule = '0 2 1 6 *', more = {}): string {
  const template = { metadata: { labels }, spec: { restartPolicy: 'OnFailure', ...spec } };
  const jobTemplate = { spec: { backoffLimit: 2, template } };
  return client('batch/v1 CronJob', { schedule, jobTemplate, ...more });
}

async function started(line: string, manifest: string, seconds: number): Promise<DiagnosisLab> {
  const lab = new DiagnosisLab();
  expect(await lab.type(`kubectl create serviceaccount lister; ${line}`)).not.toMatch(/error/i);
  await lab.apply(manifest);
  await lab.run(seconds, 5);
  return lab;
}

const places = (lab: DiagnosisLab): readonly string[] =>
  lab.findings().map(({ id, object, field }) => `${id} ${object} ${field.at(-1)}`);

const role = (flags = '--verb=list --resource=services'): string =>
  `kubectl create role read ${flags};`;
const bind = (flags = '--role=read --serviceaccount=default:lister', name = 'read'): string =>
  `kubectl create rolebinding ${name} ${flags};`;
const LIST = 'kubectl get services';
const WEB = ownApp({ web: { image: 'nginx:1.27', port: 80 } });
const FENCED = withPolicy('{ podSelector: { matchLabels: { app: web } } }', WEB);

/** For each refusal: a Pod around a line, the line, the other objects, the problem and its repair. */
const REFUSALS = {
  authorization: {
    pod: asLister,
    line: LIST,
    others: WEB,
    place: /^access-denied \w+\/default\/client serviceAccountName$/,
    repair: role() + bind(),
  },
  DNS: {
    pod: (line: string) => running('mysql:8.0', line),
    line: 'if true; then mysql -h db-service -e "select 1"; fi',
    others: WEB,
    place: /^name-not-resolved \w+\/default\/client command$/,
    repair: 'kubectl create service externalname db-service --external-name=db.example.com',
  },
  'a policy': {
    pod: (line: string) => running('busybox:1.36', line),
    line: 'sleep 5; nc -z -w 2 web 80',
    others: FENCED,
    place: /^policy-drops-call NetworkPolicy\/default\/fence ingress$/,
    repair: 'kubectl delete networkpolicy fence',
  },
  'a policy before the API server': {
    pod: asLister,
    line: LIST,
    others: withPolicy('{ podSelector: {}, policyTypes: [Egress] }', ''),
    place: /^policy-drops-call NetworkPolicy\/default\/fence egress$/,
    repair: 'kubectl delete networkpolicy fence',
  },
};

describe.each(Object.entries(REFUSALS))('a call that %s refuses', (_, refusal) => {
  const { pod, line, others, place, repair } = refusal;
  const once = { ...pod(line), restartPolicy: 'Never' };
  const callers = Object.entries({
    'a loop': deployment(pod(loop(line))),
    'a CronJob': cronJob(pod(line), '* * * * *'),
    'a crash': deployment(pod(`set -e; ${loop(line)}`)),
    'a CronJob that ignores errors': cronJob(pod(`${line}; true`), '* * * * *'),
    'a Job': client('batch/v1 Job', { backoffLimit: 0, template: { spec: once } }),
    'a Pod': client('v1 Pod', once),
  });

  it.each(sweep(callers, callers.slice(0, 3)))('explains %s until repaired', async (__, caller) => {
    const lab = await started('', `${others}\n---\n${caller}`, 190);
    expect(places(lab)).toEqual([expect.stringMatching(place)]);
    const [id] = lab.ids();
    expect(new Set(lab.seen.slice(-9).map((all) => all.map((f) => f.id).join()))).toEqual(
      new Set([id]),
    );
    await lab.type(repair);
    expect(lab.ids()).not.toContain(id);
  });

  it('is no problem at the start only, or by hand', async () => {
    const lab = await started('', `${others}\n---\n${deployment(pod(`${line}; sleep 3600`))}`, 80);
    await lab.type(`kubectl exec deploy/client -- sh -c '${line}; sleep 15; ${line}'`);
    await lab.run(5, 5);
    expect(lab.ids()).toEqual([]);
  });
});

describe('a missing permission', () => {
  const BINDING = 'RoleBinding/default/read';
  const CLIENT = 'Deployment/default/client serviceAccountName';

  it('names what nearly grants it', async () => {
    const lab = await started('kubectl create ns dev', deployment(asLister(loop(LIST))), 25);
    for (const [line, place, cause] of [
      [role(), CLIENT, 'The Role read allows it, but has no RoleBinding.'],
      [bind(), `${BINDING} name`, 'refers to the Role read, which does not exist.'],
      [role('--verb=get --resource=services') + bind(), 'Role/default/read verbs', 'lacks list'],
      [role('--verb=list --resource=pods') + bind(), 'Role/default/read resources', 'lacks serv'],
      [
        role('--verb=list --resource=services --resource-name=a') + bind(),
        'Role/default/read resourceNames',
        'only for the objects in',
      ],
      [bind('--clusterrole=view --serviceaccount=dev:lister'), `${BINDING} namespace`, 'in dev'],
      [bind('--clusterrole=view --user=lister'), `${BINDING} kind`, 'the User lister instead'],
    ] as const) {
      await lab.type(`kubectl delete role,rolebinding --all; ${line}`);
      await lab.run(5, 5);
      expect(places(lab)).toEqual([`access-denied ${place}`]);
      expect(plainProblem(lab.findings()[0]!).sentence).toContain(cause);
    }
  });

  it.each([
    ['all Namespaces', asLister(loop(`${LIST} -A`)), `${BINDING} kind`],
    ['a forgotten account', running('bitnami/kubectl', loop(LIST)), CLIENT],
  ])('is placed for %s', async (_, pod, place) => {
    const lab = await started(role() + bind(), deployment(pod), 25);
    expect(places(lab)).toEqual([`access-denied ${place}`]);
  });

  it('explains a program of an image', async () => {
    const image = 'registry.k8s.io/ingress-nginx/kube-webhook-certgen:v1.4.4';
    const args = ['create', '--host=hook', '--namespace=default', '--secret-name=hook'];
    const lab = await started('', deployment({ containers: [{ name: 'main', image, args }] }), 30);
    expect(places(lab)).toEqual([`access-denied ${CLIENT}`]);
  });

  it.each([
    'kubectl auth can-i list pods',
    'for name in a b c d; do kubectl delete configmap $name; sleep 10; done',
  ])('is no problem for %s', async (line) => {
    const granted = role('--verb=delete --resource=configmaps') + bind();
    const made = 'for name in a b c d; do kubectl create configmap $name; done';
    const lab = await started(granted + made, deployment(asLister(loop(line))), 40);
    expect(await lab.type('kubectl logs deploy/client')).toMatch(/^no$|deleted/m);
    expect(lab.seen.flat()).toEqual([]);
  });
});

it('forgets a URL that a script has tried only at its start', async () => {
  const pod = running('busybox:1.36', 'wget http://optional; sleep 3600');
  expect((await started('', deployment(pod), 30)).ids()).toEqual([]);
});

it('checks the template of a CronJob that is not due, unless it is suspended', async () => {
  const busybox = (more: object, line = 'true') => running('busybox:1.36', line, more);
  const volumes = [{ name: 'd', persistentVolumeClaim: { claimName: 'absent' } }];
  const valueFrom = { configMapKeyRef: { name: 'settings', key: 'b' } };
  const lab = await started('kubectl create configmap settings', FENCED, 10);
  for (const [id, spec] of [
    ['claim-missing', { volumes, ...busybox({}) }],
    ['config-missing', busybox({ envFrom: [{ secretRef: { name: 'absent' } }] })],
    ['config-key-missing', busybox({ env: [{ name: 'B', valueFrom }] })],
    ['image-not-found', busybox({ image: 'nginx:latst' })],
    ['image-not-found', busybox({ imagePullPolicy: 'Never' })],
    ['container-cannot-start', busybox({ securityContext: { runAsNonRoot: true } })],
    ['name-not-resolved', busybox({ env: [{ name: 'API_HOST', value: 'web-service' }] })],
    ['name-not-resolved', running('mysql:8.0', 'mysql -h db-service -e "select 1"')],
    ['service-port-missing', busybox({}, 'wget http://web:81')],
    ['policy-drops-call', busybox({}, 'wget http://web')],
    ['', busybox({}, 'echo http://wbe; wget https://example.com')],
    ['', busybox({ image: 'shop/report:1', securityContext: { runAsNonRoot: true } })],
  ] as const) {
    await lab.apply(cronJob(spec));
    await lab.run(5, 5);
    expect(lab.ids().join()).toBe(id);
    await lab.apply(cronJob(spec, undefined, { suspend: true }));
    expect(lab.ids()).toEqual([]);
  }
});
