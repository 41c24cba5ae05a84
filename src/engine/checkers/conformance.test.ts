import { beforeAll, describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { apiVersionOf } from '../api/Kind.ts';
import { kindOfObject } from '../api/kinds.ts';
import type { KubeObject } from '../api/meta/ObjectMeta.ts';
import { servedResources } from '../apiserver/discovery/resources.ts';
import type { ApiRequest, ApiResponse } from '../api/Request.ts';
import { Cluster } from '../Cluster.ts';
import { SECOND } from '../sim/time.ts';

// Rules that Kubernetes' conformance suite checks and the recordings do not cover.

const CORE = '/api/v1/namespaces/default';
const APPS = '/apis/apps/v1/namespaces/default';
const MERGE = { 'content-type': 'application/merge-patch+json' };
const POD = '{containers: [{name: a, image: nginx}]}';
const workload = (app: string): string =>
  `{selector: {matchLabels: {app: ${app}}}, template: {metadata: {labels: {app: ${app}}}, spec: ${POD}}}`;

let cluster: Cluster;

beforeAll(() => {
  cluster = new Cluster({ seed: 1, controlPlanes: 1, workers: 1, addons: true });
  cluster.boot();
  return () => expect(cluster.sim.faults).toEqual([]);
});

const send = (method: string, path: string, more: Partial<ApiRequest> = {}): ApiResponse =>
  cluster.kubectl.ask({ method, path, ...more }).response;
const get = (path: string): KubeObject => send('GET', path).body as KubeObject;
const items = (path: string, labelSelector = ''): readonly KubeObject[] =>
  (send('GET', path, { query: { labelSelector } }).body as { items: KubeObject[] }).items;
const names = (path: string): unknown[] => items(path).map((o) => o.metadata?.name);
const patch = (path: string, yaml: string): ApiResponse =>
  send('PATCH', path, { headers: MERGE, body: parse(yaml) });
const run = (seconds: number): void => cluster.sim.runUntil(cluster.sim.now + seconds * SECOND);
const message = (r: ApiResponse): string => (r.body as { message: string }).message;

function apply(path: string, body: string): ApiResponse {
  const headers = { 'content-type': 'application/apply-patch+yaml' };
  return send('PATCH', path, { headers, query: { fieldManager: 'test' }, body });
}

function create(path: string, yaml: string): KubeObject {
  const response = send('POST', path, { body: parse(yaml) });
  expect(response.code, message(response)).toBe(201);
  return response.body as KubeObject;
}

function ownedBy({ apiVersion, kind, metadata }: KubeObject): string {
  const { name, uid } = metadata!;
  return `ownerReferences: [${JSON.stringify({ apiVersion, kind, name, uid, blockOwnerDeletion: true })}]`;
}

describe('kinds', () => {
  it('[AS42] lists every resource of discovery', () => {
    for (const [version, resources] of servedResources()) {
      for (const { name } of resources.filter((r) => r.verbs.includes('list'))) {
        const path = `/${version === 'v1' ? 'api' : 'apis'}/${version}/${name}`;
        expect(send('GET', path).code, path).toBe(200);
      }
    }
    expect(names('/apis/apiregistration.k8s.io/v1/apiservices')).toEqual(
      expect.arrayContaining(['v1.', 'v1.apps']),
    );
    expect(names('/apis/networking.k8s.io/v1/servicecidrs')).toEqual(['kubernetes']);
    expect(names('/apis/networking.k8s.io/v1/ipaddresses')).toEqual(['10.96.0.1', '10.96.0.10']);
    for (const resource of ['flowschemas', 'prioritylevelconfigurations']) {
      expect(names(`/apis/flowcontrol.apiserver.k8s.io/v1/${resource}`)).toEqual([
        'catch-all',
        'exempt',
      ]);
    }
  });

  const hook =
    'name: a.example.com, sideEffects: None, admissionReviewVersions: [v1], clientConfig: {url: "https://a.example.com"}';
  const claim = '{devices: {requests: [{name: a, exactly: {deviceClassName: gpu}}]}}';

  it.each([
    ['admissionregistration', 'ValidatingWebhookConfiguration', `webhooks: [{${hook}}]`],
    ['admissionregistration', 'MutatingWebhookConfiguration', `webhooks: [{${hook}}]`],
    ['flowcontrol.apiserver', 'FlowSchema', 'spec: {priorityLevelConfiguration: {name: a}}'],
    [
      'flowcontrol.apiserver',
      'PriorityLevelConfiguration',
      'spec: {type: Limited, limited: {limitResponse: {type: Reject}}}',
    ],
    ['networking', 'ServiceCIDR', 'spec: {cidrs: [10.1.0.0/24]}'],
    ['resource', 'DeviceClass', 'spec: {selectors: [{cel: {expression: "false"}}]}'],
    ['resource', 'ResourceClaim', `spec: ${claim}`],
    ['resource', 'ResourceClaimTemplate', `spec: {spec: ${claim}}`],
    [
      'resource',
      'ResourceSlice',
      'spec: {driver: a.b, nodeName: a, pool: {name: a, resourceSliceCount: 1}}',
    ],
    ['storage', 'VolumeAttributesClass', 'driverName: a, parameters: {iops: "1"}'],
  ])('stores, patches and deletes %s %s with a warning', (group, name, rest) => {
    const kind = kindOfObject(`${group}.k8s.io/v1`, name)!;
    const path = `/apis/${apiVersionOf(kind)}${kind.namespaced ? '/namespaces/default' : ''}/${kind.resource}/a`;
    const text = `{apiVersion: ${apiVersionOf(kind)}, kind: ${name}, metadata: {name: a}, ${rest}}`;
    expect(apply(path, text)).toMatchObject({
      code: 201,
      body: parse(text),
      headers: { Warning: [expect.stringContaining('not modelled')] },
    });
    expect(patch(path, 'metadata: {labels: {a: b}}').body).toHaveProperty('metadata.labels.a', 'b');
    send('DELETE', path, { body: { propagationPolicy: 'Foreground' } });
    run(1);
    expect(send('GET', path).code).toBe(404);
  });

  it('refuses a webhook whose condition does not compile', () => {
    const body = parse(
      `{metadata: {name: a}, webhooks: [{${hook}, matchConditions: [{name: a, expression: "1 +"}]}]}`,
    );
    const response = send(
      'POST',
      '/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations',
      { body },
    );
    expect(message(response)).toContain('compilation failed');
  });

  it('[AS43] mutates objects by a bound policy', () => {
    const base = '/apis/admissionregistration.k8s.io/v1';
    create(
      `${base}/mutatingadmissionpolicies`,
      `
      metadata: {name: a}
      spec:
        reinvocationPolicy: Never
        matchConstraints: {resourceRules: [{apiGroups: [apps], apiVersions: [v1], resources: [deployments], operations: [CREATE], resourceNames: [mutated]}]}
        mutations:
        - patchType: ApplyConfiguration
          applyConfiguration: {expression: 'Object{metadata: Object.metadata{labels: {"a": "b"}}, spec: Object.spec{replicas: 0, paused: true}}'}
        - patchType: JSONPatch
          jsonPatch: {expression: '[JSONPatch{op: "add", path: "/metadata/labels/" + jsonpatch.escapeKey("x.io/y"), value: object.metadata.labels.a}]'}`,
    );
    create(
      `${base}/mutatingadmissionpolicybindings`,
      '{metadata: {name: a}, spec: {policyName: a}}',
    );
    expect(
      create(`${APPS}/deployments`, `{metadata: {name: mutated}, spec: ${workload('m')}}`),
    ).toMatchObject({
      metadata: { labels: { a: 'b', 'x.io/y': 'b' } },
      spec: { replicas: 0, paused: true },
    });
  });

  it('[AS44] takes the decision about a certificate request only through /approval', () => {
    const path = '/apis/certificates.k8s.io/v1/certificatesigningrequests';
    const request = btoa('-----BEGIN CERTIFICATE REQUEST-----');
    const csr = create(
      path,
      `{metadata: {name: a}, spec: {request: ${request}, signerName: a.b/c, usages: [client auth], username: other}}`,
    );
    expect(csr).toHaveProperty('spec.username', 'kubernetes-admin');
    const approved = 'status: {conditions: [{type: Approved, status: "True"}]}';
    for (const end of ['', '/status'])
      expect(patch(`${path}/a${end}`, approved).body).toHaveProperty('status', {});
    expect(patch(`${path}/a/approval`, approved).body).toMatchObject(parse(approved));
    expect(message(patch(`${path}/a/approval`, approved.replace('Approved', 'Denied')))).toContain(
      'may not remove',
    );
    expect(patch(`${path}/a/status`, 'status: {certificate: YQ==}').body).toMatchObject({
      status: { certificate: 'YQ==', conditions: [{ type: 'Approved' }] },
    });
  });
});

describe('custom resources', () => {
  const things = (version = 'v1', namespace = 'default'): string =>
    `/apis/example.com/${version}/namespaces/${namespace}/things`;

  function define(size: string): void {
    const template =
      '{type: object, x-kubernetes-embedded-resource: true, x-kubernetes-preserve-unknown-fields: true}';
    const schema = `served: true, schema: {openAPIV3Schema: {type: object, properties: {size: ${size}, code: {type: integer}, constructor: {type: string}, template: ${template}}}}`;
    apply(
      '/apis/apiextensions.k8s.io/v1/customresourcedefinitions/things.example.com',
      `
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: things.example.com}
      spec: {group: example.com, scope: Namespaced, names: {plural: things, kind: Thing}, versions: [{name: v1, storage: true, ${schema}}, {name: v2, storage: false, ${schema}}]}`,
    );
    run(6);
  }

  beforeAll(() => define('{type: integer}'));

  it('[AS19] applies in a version that is not the stored one', () => {
    const thing = (rest: string) =>
      apply(
        `${things('v2')}/a`,
        `{apiVersion: example.com/v2, kind: Thing, metadata: {name: a}, ${rest}}`,
      );
    expect(thing('size: 1').code).toBe(201);
    expect(thing('size: 2').body).toMatchObject({ apiVersion: 'example.com/v2', size: 2 });
    expect(message(thing('template: {metadata: {odd: 1}}'))).toContain(
      '.template.metadata.odd: field not declared',
    );
  });

  it('stores fields with the names `code` and `constructor`', () => {
    create(things(), '{metadata: {name: car}, code: 404, constructor: a}');
    expect(patch(`${things()}/car`, 'code: 500').body).toMatchObject({
      code: 500,
      constructor: 'a',
    });
    const applied = apply(
      `${things()}/bus`,
      '{"apiVersion":"example.com/v1","kind":"Thing","metadata":{"name":"bus"},"code":1,"constructor":"b"}',
    );
    expect(applied).toMatchObject({ code: 201, body: { code: 1, constructor: 'b' } });
  });

  it('[AS28] reads a stored object with a default that its schema got later', () => {
    create(things(), 'metadata: {name: old}');
    define('{type: integer, default: 7}');
    expect(get(`${things()}/old`)).toHaveProperty('size', 7);
  });

  it('[GC3] collects and orphans the dependents of a custom resource', () => {
    for (const [propagationPolicy, code] of [
      ['Background', 404],
      ['Foreground', 404],
      ['Orphan', 200],
    ] as const) {
      const owner = create(things(), 'metadata: {name: owner}');
      const paths = [things(), `${CORE}/configmaps`];
      for (const path of paths) create(path, `metadata: {name: child, ${ownedBy(owner)}}`);
      run(1);
      expect(names(things())).toContain('child');
      send('DELETE', `${things()}/owner`, { body: { propagationPolicy } });
      run(2);
      expect(paths.map((path) => send('GET', `${path}/child`).code)).toEqual([code, code]);
      expect(names(things())).not.toContain('owner');
    }
  });

  it('[GC3] deletes custom resources with their namespace', () => {
    create('/api/v1/namespaces', 'metadata: {name: brief}');
    create(things('v1', 'brief'), 'metadata: {name: a}');
    send('DELETE', '/api/v1/namespaces/brief');
    run(10);
    expect(names(things('v1', 'brief'))).toEqual([]);
    expect(names('/api/v1/namespaces')).not.toContain('brief');
  });
});

describe('controllers', () => {
  it('[GC4] deletes Pods that own each other in a cycle', () => {
    const pods = ['a', 'b', 'c'].map((name) =>
      create(`${CORE}/pods`, `{metadata: {name: ${name}, labels: {cycle: x}}, spec: ${POD}}`),
    );
    pods.forEach((pod, i) =>
      patch(`${CORE}/pods/${pod.metadata!.name}`, `metadata: {${ownedBy(pods.at(i - 1)!)}}`),
    );
    send('DELETE', `${CORE}/pods/a`, { body: { propagationPolicy: 'Foreground' } });
    run(40);
    expect(items(`${CORE}/pods`, 'cycle')).toEqual([]);
  });

  it('[EM1] mirrors Endpoints through create, update and delete', () => {
    const slices = () => {
      run(2);
      return items(
        '/apis/discovery.k8s.io/v1/namespaces/default/endpointslices',
        'kubernetes.io/service-name=db',
      );
    };
    const subsets = (ip: string): string =>
      `subsets: [{addresses: [{ip: ${ip}}], ports: [{port: 80}]}]`;
    create(`${CORE}/services`, '{metadata: {name: db}, spec: {ports: [{port: 80}]}}');
    create(`${CORE}/endpoints`, `{metadata: {name: db}, ${subsets('10.1.1.1')}}`);
    expect(slices()).toMatchObject([
      { endpoints: [{ addresses: ['10.1.1.1'] }], ports: [{ port: 80 }] },
    ]);
    patch(`${CORE}/endpoints/db`, subsets('10.2.2.2'));
    expect(slices()).toMatchObject([{ endpoints: [{ addresses: ['10.2.2.2'] }] }]);
    send('DELETE', `${CORE}/endpoints/db`);
    expect(slices()).toEqual([]);
  });

  it('counts the revisions of a Deployment in 64 bits', () => {
    const key = 'deployment.kubernetes.io/revision';
    create(
      `${APPS}/replicasets`,
      `{metadata: {name: r, labels: {app: r}, annotations: {${key}: "9007199254740994"}}, spec: ${workload('r')}}`,
    );
    create(
      `${APPS}/deployments`,
      `{metadata: {name: r}, spec: ${workload('r').replace('nginx', 'httpd')}}`,
    );
    run(2);
    expect(get(`${APPS}/deployments/r`).metadata?.annotations?.[key]).toBe('9007199254740995');
  });

  it('writes the data of a ControllerRevision with sorted keys', () => {
    create(`${APPS}/daemonsets`, `{metadata: {name: d}, spec: ${workload('d')}}`);
    run(1);
    expect(JSON.stringify(items(`${APPS}/controllerrevisions`))).toMatch(
      /"template":\{"\$patch".*"containers":\[\{"image"/,
    );
  });
});

describe('requests', () => {
  const whoami = '/apis/authentication.k8s.io/v1/selfsubjectreviews';

  it('[AS3] lists unknown and repeated fields in the order of the text', () => {
    const body = '{"odd":1,"data":{},"data":{},"last":1}';
    const response = send('POST', `${CORE}/configmaps`, {
      body,
      query: { fieldValidation: 'Strict' },
    });
    expect(message(response)).toContain(
      'unknown field "odd", duplicate field "data", unknown field "last"',
    );
  });

  it('keeps map keys that are members of JavaScript objects', () => {
    const body =
      '{"metadata":{"name":"keys"},"data":{"constructor":"a","__proto__":"b"},"binaryData":{"c":""}}';
    expect(JSON.stringify(send('POST', `${CORE}/configmaps`, { body }).body)).toContain(
      '"data":{"__proto__":"b","constructor":"a"}',
    );
  });

  it('limits warnings to 4,096 characters', () => {
    const unknown = Array.from({ length: 99 }, (_, i) => [String(i).padEnd(300, 'x'), 1]);
    const body = { metadata: { name: 'warned' }, ...Object.fromEntries(unknown) };
    expect(send('POST', `${CORE}/configmaps`, { body }).headers?.['Warning']).toHaveLength(16);
  });

  it('impersonates several groups and extras, and takes a review with a status', () => {
    const headers = {
      'impersonate-user': 'u',
      'impersonate-group': 'dev\nops',
      'impersonate-extra-a%2fb': 'c',
    };
    const response = send('POST', whoami, { headers, body: '{"status":{"userInfo":{}}}' });
    expect(response.headers).toBeUndefined();
    expect(response.body).toHaveProperty('status.userInfo', {
      username: 'u',
      groups: ['dev', 'ops', 'system:authenticated'],
      extra: { 'a/b': ['c'] },
    });
  });

  it('[AS15] refuses to print a review as a Table', () => {
    const headers = { accept: 'application/json;as=Table;v=v1;g=meta.k8s.io' };
    expect(send('POST', whoami, { headers, body: {} }).code).toBe(406);
  });

  it('[AS45] passes requests to Pods and Services', () => {
    create(`${CORE}/pods`, `{metadata: {name: web, labels: {app: web}}, spec: ${POD}}`);
    create(
      `${CORE}/services`,
      '{metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 81, targetPort: 80}]}}',
    );
    run(30);
    expect(get(`${CORE}/pods/web/proxy/`)).toContain('Welcome to nginx');
    expect(get(`${CORE}/services/http:web:81/proxy/`)).toContain('Welcome to nginx');
    expect(send('GET', `${CORE}/services/web:82/proxy/`).code).toBe(503);
    const forward = (ports: string) =>
      send('POST', `${CORE}/pods/web/portforward`, {
        query: { ports },
        headers: { upgrade: 'websocket' },
        body: { path: '/none' },
      });
    expect(forward('80')).toMatchObject({ code: 101, body: { status: 404 } });
    expect(message(forward('81'))).toContain('connection refused');
  });

  it('[AS21] applies resourceNames to a list that selects one name', () => {
    const rbac = '/apis/rbac.authorization.k8s.io/v1/namespaces/default';
    const rule = '{apiGroups: [""], resources: [services], verbs: [list], resourceNames: [a]}';
    create(`${rbac}/roles`, `{metadata: {name: one}, rules: [${rule}]}`);
    create(
      `${rbac}/rolebindings`,
      '{metadata: {name: one}, roleRef: {kind: Role, name: one}, subjects: [{kind: User, name: u}]}',
    );
    const codes = ['=a', '==a,spec.type=NodePort', '=b', '!=a', '=a\\,b'].map(
      (rest) =>
        send('GET', `${CORE}/services`, {
          headers: { 'impersonate-user': 'u' },
          query: { fieldSelector: `metadata.name${rest}` },
        }).code,
    );
    expect(codes).toEqual([200, 200, 403, 403, 403]);
  });

  it('[AS12] continues a compacted list with the token of its 410', () => {
    const page = (token: string) =>
      send('GET', '/api/v1/namespaces', { query: { limit: '1', continue: token } });
    const tokenOf = (r: ApiResponse): string =>
      (r.body as { metadata: { continue: string } }).metadata.continue;
    const first = page('');
    run(601);
    const expired = page(tokenOf(first));
    expect(expired.code).toBe(410);
    expect(page(tokenOf(expired)).body).toHaveProperty(
      'items.0.metadata.name',
      names('/api/v1/namespaces')[1],
    );
  });
});
