import { describe, expect, it } from 'vitest';
import type { AdmissionCase } from '../../../tooling/testing/admissionOf.ts';
import { admissionOf, named } from '../../../tooling/testing/admissionOf.ts';

import { standInKey } from '../../api/core/pod/standIn.ts';
describe('the warning about add-ons', () => {
  const { warnings } = admissionOf('UnmodelledAddons', { kind: 'ConfigMap' });
  const corefile = (Corefile: string, name = 'kube-system/coredns') => ({
    object: named(name, { data: { Corefile } }),
  });
  const UNKNOWN = '.:53 {\n  autopath @kubernetes\n  any\n}\n';
  const ignored = (what: string) => [`not modelled: in the Corefile: ${what}`];

  it.each<AdmissionCase>([
    [
      'names the plugins of CoreDNS that have no effect',
      corefile(UNKNOWN),
      ignored('any, autopath'),
    ],
    [
      'is short, and fits into a header',
      corefile(`tls://한${'a'.repeat(300)} {\n}\n`),
      ignored('the block tls://?'.padEnd(200, 'a')),
    ],
    ['is absent for modelled plugins', corefile('.:53 {\n  forward . /etc/resolv.conf\n}\n'), []],
    ['leaves a syntax error to CoreDNS', corefile('.:53 {\n  nonsense\n}\n'), []],
    ['is absent without a Corefile', { object: named('kube-system/coredns') }, []],
    ['is absent for another name', corefile(UNKNOWN, 'kube-system/dns'), []],
    ['is absent in another namespace', corefile(UNKNOWN, 'shop/coredns'), []],
  ])('%s', (_, request, expected) => expect(warnings(request)).toEqual(expected));

  it.each(['Certificate', 'Issuer', 'ClusterIssuer'])("comes for cert-manager's %s", (name) => {
    const request = { kind: `cert-manager.io/${name}`, object: {} };
    expect(warnings(request)).toEqual([
      `not modelled: a controller for cert-manager.io; this ${name} is stored and does not become ready`,
    ]);
    for (const other of [{ host: {} }, { subresource: 'status' }, { kind: `example.com/${name}` }])
      expect(warnings({ ...request, ...other })).toEqual([]);
  });

  it('comes for an Ingress that asks cert-manager for a certificate', () => {
    const ingress = (annotations: object) => ({
      kind: 'Ingress',
      object: { metadata: { annotations }, spec: { tls: [{ secretName: 'tls' }] } },
    });
    expect(warnings(ingress({ 'cert-manager.io/issuer': 'ca' }))).toEqual([
      'not modelled: cert-manager; no certificate is issued for this Ingress',
    ]);
    expect(warnings(ingress({}))).toEqual([]);
  });
});

describe('the warning about code that does not run', () => {
  const { warnings } = admissionOf('UnrunCode');
  const container = { name: 'migrate', image: 'python:3', command: ['python', 'migrate.py'] };
  const pod = (metadata = {}, change = {}) => ({
    kind: 'Pod',
    metadata,
    spec: { initContainers: [{ ...container, ...change }] },
  });
  const described = (text: string) => ({
    object: pod({ annotations: { [standInKey('migrate')]: text } }),
  });
  const WARNED = [
    'not modelled: the code of container "migrate" (python) does not run; its program is a stand-in, and exit 0 is assumed',
  ];

  it.each<AdmissionCase>([
    ['comes for an init container', { object: pod() }, WARNED],
    [
      'comes when an update adds the code',
      { object: pod(), old: pod({}, { command: [] }) },
      WARNED,
    ],
    ['comes if the end is not described', described('calls=db'), WARNED],
    ['is absent with an exit code', described('exit=1'), []],
    ['is absent for a server', { object: pod({}, { ports: [{ containerPort: 80 }] }) }, []],
    ['is not repeated in an update', { object: pod(), old: pod() }, []],
    ["is not repeated for a controller's Pod", { object: pod({ ownerReferences: [{}] }) }, []],
    ['is absent for a subresource', { object: pod(), subresource: 'status' }, []],
  ])('%s', (_, request, expected) => expect(warnings(request)).toEqual(expected));

  it.each(['Deployment', 'StatefulSet', 'DaemonSet', 'ReplicaSet', 'Job', 'CronJob'])(
    'comes for a %s',
    (kind) => {
      const spec = { template: pod() };
      const object = { kind, spec: kind === 'CronJob' ? { jobTemplate: { spec } } : spec };
      expect(warnings({ kind, object })).toEqual(WARNED);
    },
  );
});

describe('the warnings about Gateway API', () => {
  const GROUP = 'gateway.networking.k8s.io';
  const OWN = { controllerName: 'kubarium/gateway-controller' };
  const OTHER = { controllerName: 'example.com/proxy' };
  const classes = (...all: readonly object[]) => ({ [`${GROUP}/gatewayclasses`]: all });
  const { warnings } = admissionOf('UnservedGateways', {
    stored: {
      deployments: [named('gateway-system/gateway-controller')],
      ...classes(
        named('kubarium', { spec: OWN }),
        named('second', { spec: OWN }),
        named('other', { spec: OTHER }),
      ),
    },
  });
  const off = { stored: { deployments: [] } };
  const created = (kind: string, spec: object) => ({ kind: `${GROUP}/${kind}`, object: { spec } });
  const gateway = (gatewayClassName: string, spec = {}) =>
    created('Gateway', { gatewayClassName, listeners: [{ protocol: 'HTTP' }], ...spec });
  const RUN = 'run "minikube addons enable gateway"';
  const SET = 'set gatewayClassName to "kubarium"';
  const unserved = (name: string, steps: string) => [
    `no controller serves the GatewayClass "${name}"; to use the built-in one, ${steps}`,
  ];
  const notModelled = (...features: readonly string[]) =>
    features.map((feature) => `not modelled: ${feature}`);
  const tcp = { protocol: 'TCP' };
  const extension = { filters: [{ type: 'ExtensionRef', extensionRef: {} }] };
  const EXTENSION = notModelled('the filter ExtensionRef; its requests get 500');
  const GRPC = notModelled('GRPCRoute; it is stored, and no controller acts on it');

  it.each<AdmissionCase>([
    ['a served Gateway', gateway('kubarium'), []],
    ['a missing class', gateway('한-a'), unserved('?-a', SET)],
    ["another controller's class", gateway('other'), unserved('other', SET)],
    ['the add-on is off', { ...gateway('kubarium'), ...off }, unserved('kubarium', RUN)],
    ['it is off, with a second class', { ...gateway('second'), ...off }, unserved('second', RUN)],
    [
      'it is off, with another class',
      { ...gateway('other'), ...off },
      unserved('other', `${RUN} and ${SET}`),
    ],
    [
      'its class was deleted',
      { ...gateway('kubarium'), stored: classes() },
      unserved('kubarium', RUN),
    ],
    ['serve: a real controller may come', { ...gateway('other'), host: {} }, []],
    ['serve: a missing class', { ...gateway('none'), host: {} }, unserved('none', SET)],
    [
      'serve: the add-on is off',
      { ...gateway('kubarium'), ...off, host: {} },
      unserved('kubarium', RUN),
    ],
    [
      'each feature of a Gateway, once',
      gateway('kubarium', {
        listeners: [tcp, tcp],
        defaultScope: 'All',
        allowedListeners: { namespaces: { from: 'Same' } },
      }),
      notModelled(
        'listeners of the protocol TCP',
        'spec.defaultScope',
        'ListenerSets (spec.allowedListeners)',
      ),
    ],
    ['an empty route', created('HTTPRoute', {}), []],
    [
      'a plain route',
      created('HTTPRoute', {
        parentRefs: [{ kind: 'Gateway' }],
        rules: [{ filters: [{ type: 'URLRewrite' }] }],
      }),
      [],
    ],
    [
      'retries and a mesh',
      created('HTTPRoute', { parentRefs: [{ kind: 'Service' }], rules: [{ retry: {} }] }),
      notModelled('retry; this route is not accepted', 'parents of the kind Service'),
    ],
    ['an extension of a rule', created('HTTPRoute', { rules: [extension] }), EXTENSION],
    [
      'an extension of a backend',
      created('HTTPRoute', { rules: [{ backendRefs: [extension] }] }),
      EXTENSION,
    ],
    ['another kind of route', { ...created('GRPCRoute', {}), ...off }, GRPC],
    ['serve: that route with the add-on', { ...created('GRPCRoute', {}), host: {} }, GRPC],
    ['serve: that route without it', { ...created('GRPCRoute', {}), ...off, host: {} }, []],
    ['a class of the add-on', created('GatewayClass', OWN), []],
    [
      'a class of another controller',
      created('GatewayClass', OTHER),
      notModelled(`the controller example.com/proxy; to use the built-in one, ${SET}`),
    ],
    ['serve: that class', { ...created('GatewayClass', OTHER), host: {} }, []],
    ['a status', { ...gateway('none'), subresource: 'status' }, []],
    ['an object without a spec', { ...gateway('none'), object: {} }, []],
    ["Istio's kind Gateway", { ...gateway('none'), kind: 'networking.istio.io/Gateway' }, []],
  ])('%s', (_, request, expected) => expect(warnings(request)).toEqual(expected));
});
