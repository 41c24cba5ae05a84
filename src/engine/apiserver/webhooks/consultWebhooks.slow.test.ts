import { afterEach, beforeAll, describe, expect, it } from 'vitest';
import type { AgnhostHook } from '../../../tooling/testing/agnhostWebhook.ts';
import { INSTALL_WEBHOOK, registerWebhooks } from '../../../tooling/testing/agnhostWebhook.ts';
import { TerminalLab } from '../../../tooling/testing/TerminalLab.ts';

const OPEN = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true };
const TEXT = { type: 'string' };
const STAGE_1 = {
  type: 'object',
  properties: { 'mutation-start': TEXT, 'mutation-stage-1': TEXT },
};

const applied = (object: object, options = ''): string =>
  `echo '${JSON.stringify(object)}' | kubectl apply -f - ${options}`;

/** `v1` is stored and keeps every field, as `v2` does. `v3` knows only two keys of `data`. */
const DEFINITION = {
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: 'notes.example.com' },
  spec: {
    group: 'example.com',
    scope: 'Namespaced',
    names: { plural: 'notes', kind: 'Note' },
    versions: [OPEN, OPEN, { type: 'object', properties: { data: STAGE_1 } }].map((schema, i) => ({
      name: `v${i + 1}`,
      served: true,
      storage: i === 0,
      schema: { openAPIV3Schema: schema },
    })),
  },
};

let lab: TerminalLab;
beforeAll(async () => {
  lab = new TerminalLab(1, 1);
  await lab.run(`${INSTALL_WEBHOOK}\n${applied(DEFINITION)}
kubectl run to-be-attached-pod --image=busybox -- sleep 1d
kubectl create deployment web --image=nginx --replicas=0
sleep 10`);
});
afterEach(() =>
  lab.run('kubectl delete mutatingwebhookconfiguration,validatingwebhookconfiguration --all'),
);

async function register(phase: 'Mutating' | 'Validating', ...hooks: readonly AgnhostHook[]) {
  expect(await lab.run(registerWebhooks(phase, 'test', ...hooks))).toMatch(/test created\n$/);
}

/** Returns the AdmissionRequests that agnhost gets during a command, from its log. */
async function reviewsDuring(command: string): Promise<readonly unknown[]> {
  const read = async () =>
    (await lab.run('kubectl logs -n hooks deploy/hook')).split('handling request: ').slice(1);
  const { length } = await read();
  await lab.run(command);
  return (await read()).slice(length).map((text) => JSON.parse(text.split('\n')[0]!).request);
}

const rules = (apiVersions: readonly string[], resource: string) => ({
  resources: [],
  rules: [{ apiGroups: ['*'], apiVersions, operations: ['*'], resources: [resource] }],
});

const note = (version: string, name: string, fields: object, options = ''): string =>
  applied(
    { apiVersion: `example.com/${version}`, kind: 'Note', metadata: { name }, ...fields },
    options,
  );

describe('[AS60] CONNECT', () => {
  it('lets a webhook refuse exec and attach, but not logs', async () => {
    await register('Validating', {
      path: '/always-deny',
      resources: ['pods/exec', 'pods/attach', 'pods/log'],
    });
    const denial = 'denied the request: this webhook denies all requests';
    expect(await lab.run('kubectl exec to-be-attached-pod -- true')).toContain(denial);
    expect(await lab.run('kubectl attach to-be-attached-pod')).toContain(denial);
    expect(await lab.run('kubectl logs to-be-attached-pod')).toBe('');
  });

  it('sends the options once for a whole session', async () => {
    await register('Validating', { path: '/pods', resources: ['pods/exec'] });
    const script = 'echo a; sleep 5; echo b';
    const exec = `kubectl exec to-be-attached-pod -- sh -c '${script}' > out`;
    expect(await reviewsDuring(exec)).toMatchObject([
      {
        operation: 'CONNECT',
        kind: { kind: 'PodExecOptions' },
        resource: { resource: 'pods' },
        subResource: 'exec',
        name: 'to-be-attached-pod',
        object: { stdout: true, container: 'to-be-attached-pod', command: ['sh', '-c', script] },
        options: null,
      },
    ]);
    expect(await lab.run('cat out')).toBe('a\nb\n');
  });

  it('matches no object selector, because the options have no labels', async () => {
    const objectSelector = { matchExpressions: [{ key: 'a', operator: 'DoesNotExist' }] };
    await register('Validating', {
      path: '/always-deny',
      resources: ['pods/exec'],
      objectSelector,
    });
    expect(await lab.run('kubectl exec to-be-attached-pod -- echo a')).toBe('a\n');
  });
});

describe('[AS61] versions', () => {
  const START = { data: { 'mutation-start': 'yes' } };
  const SHOWN = "--dry-run=server -o jsonpath='{.apiVersion} {.data} {.more}'";
  const stage = (version: string) => ({
    path: '/mutating-custom-resource',
    ...rules([version], 'notes'),
  });

  it('sends the requested version if the rules name it, and else the one that they name', async () => {
    await register(
      'Mutating',
      ...['*', 'v1'].map((v) => ({ path: '/custom-resource', ...rules([v], 'notes') })),
    );
    const requestKind = { version: 'v2' };
    expect(await reviewsDuring(note('v2', 'a', {}, SHOWN))).toMatchObject([
      { kind: { version: 'v2' }, requestKind, object: { apiVersion: 'example.com/v2' } },
      { kind: { version: 'v1' }, requestKind, object: { apiVersion: 'example.com/v1' } },
    ]);
  });

  it('skips another version under the policy Exact', async () => {
    await register('Validating', {
      path: '/always-deny',
      ...rules(['v1'], 'notes'),
      matchPolicy: 'Exact',
    });
    expect(await lab.run(note('v2', 'a', {}, SHOWN))).toMatch(/^example.com\/v2/);
    expect(await lab.run(note('v1', 'a', {}, SHOWN))).toContain('denied');
  });

  it("prunes a patched object by the requested schema, not by the webhook's", async () => {
    await register('Mutating', stage('v3'), stage('v3'));
    expect(await lab.run(note('v3', 'a', START, SHOWN))).toBe(
      'example.com/v3 {"mutation-stage-1":"yes","mutation-start":"yes"} ',
    );
    expect(await lab.run(note('v2', 'a', { ...START, more: 'kept' }, SHOWN))).toBe(
      'example.com/v2 {"mutation-stage-1":"yes","mutation-stage-2":"yes","mutation-start":"yes"} kept',
    );
  });

  it('converts a built-in kind for the webhook, and its patched form back', async () => {
    await register('Mutating', {
      path: '/add-label',
      ...rules(['v1'], 'horizontalpodautoscalers'),
    });
    const [first] = await reviewsDuring('kubectl autoscale deployment web --max=3 --cpu=50%');
    expect(first).toMatchObject({ object: { spec: { targetCPUUtilizationPercentage: 50 } } });
    const path = '{.metadata.labels} {.spec.metrics[0].resource.target.averageUtilization}';
    expect(
      await lab.run(`kubectl get hpa web -o jsonpath='${path}'; kubectl delete hpa web`),
    ).toMatch(/^\{"added-label":"yes"\} 50/);
  });

  it('sends a Scale for the subresource', async () => {
    await register('Mutating', { path: '/add-label', resources: ['deployments/scale'] });
    expect(await reviewsDuring('kubectl scale deployment web --replicas=1')).toMatchObject([
      {
        kind: { group: 'autoscaling', kind: 'Scale' },
        resource: { group: 'apps' },
        object: { kind: 'Scale', spec: { replicas: 1 } },
        oldObject: { kind: 'Scale' },
      },
    ]);
    expect(await lab.run("kubectl get deployment web -o jsonpath='{.spec.replicas}'")).toBe('1');
  });

  it('keeps the target of a patched Binding', async () => {
    await register('Mutating', { path: '/add-label', resources: ['pods/binding'] });
    await lab.run('kubectl run bound --image=nginx; sleep 10');
    expect(await lab.run('kubectl get pod bound --show-labels')).toMatch(
      /Running.*added-label=yes/,
    );
  });
});

describe('[AS61] a deletion', () => {
  it('is judged by the stored object, also as part of a collection', async () => {
    await register('Validating', { path: '/custom-resource', resources: ['notes'] });
    await lab.run(note('v1', 'a', {}));
    await lab.run(note('v1', 'b', { data: { 'webhook-e2e-test': 'webhook-nondeletable' } }));
    expect(await reviewsDuring('kubectl delete notes.v2.example.com b')).toMatchObject([
      { operation: 'DELETE', name: 'b', object: null, oldObject: { apiVersion: 'example.com/v2' } },
    ]);
    expect(
      await lab.run('kubectl delete --raw /apis/example.com/v1/namespaces/default/notes'),
    ).toContain('cannot be deleted');
    expect(await lab.run('kubectl get notes -o name')).toBe('note.example.com/b\n');
  });
});

describe('[AS62] after a patch', () => {
  const RUN = 'kubectl run webhook-to-be-mutated --image=nginx --dry-run=server';

  it('the added container gets its defaults and what the built-in plugins add', async () => {
    await register('Mutating', { path: '/mutating-pods', resources: ['pods'] });
    const { spec } = JSON.parse(await lab.run(`${RUN} -o json`));
    expect(spec.volumes).toHaveLength(1);
    expect(spec.initContainers).toMatchObject([
      { terminationMessagePolicy: 'File', volumeMounts: [{ name: spec.volumes[0].name }] },
    ]);
  });

  it('a webhook with IfNeeded sees what those plugins have added', async () => {
    const hook = { path: '/mutating-pods-sidecar', resources: ['pods'] };
    await register('Mutating', { ...hook, reinvocationPolicy: 'IfNeeded' });
    expect(await reviewsDuring(RUN)).toMatchObject([
      { object: { spec: { containers: [{}] } } },
      { object: { spec: { containers: [{}, { volumeMounts: [{}] }] } } },
    ]);
  });
});

describe('[AS63] match conditions', () => {
  const create = (name: string) => lab.run(`kubectl create configmap ${name} --dry-run=server`);
  const denyIf = (expression: string, failurePolicy = 'Fail') =>
    register('Validating', {
      path: '/always-deny',
      resources: ['configmaps'],
      matchConditions: [{ name: 'only', expression }],
      failurePolicy,
    });

  it('choose the requests', async () => {
    await denyIf("object.metadata.name != 'skip-me'");
    expect(await create('skip-me')).toContain('created');
    expect(await create('other')).toContain('denied');
  });

  it.each([
    ['Fail', `configmaps "a" is forbidden: expression 'object.data.a == ''' resulted in error`],
    ['Ignore', 'created'],
  ])('that fail follow the policy %s, without a call', async (policy, expected) => {
    await denyIf("object.data.a == ''", policy);
    expect(await create('a')).toContain(expected);
  });
});
