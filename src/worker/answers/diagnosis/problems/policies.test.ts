import { describeRule } from '../../../../tooling/testing/diagnosis/describeRule.ts';
import {
  listens,
  object,
  observed,
  real,
  service,
} from '../../../../tooling/testing/diagnosis/objects.ts';
import type { Shape } from '../../../../tooling/testing/diagnosis/workloads.ts';
import {
  backingOff,
  terminated,
  unready,
  workload,
} from '../../../../tooling/testing/diagnosis/workloads.ts';

const app = (name: string) => ({ podSelector: { matchLabels: { app: name } } });
const tcp = (port: number | string) => ({ protocol: 'TCP', port });
const ingress = (rules: object[], spec: object = {}, name = 'fence') =>
  object('NetworkPolicy', name, {
    spec: { ...app('api'), policyTypes: ['Ingress'], ingress: rules, ...spec },
  });
const egress = (rules: object[], spec: object = {}) =>
  object('NetworkPolicy', 'fence', {
    spec: { ...app('web'), policyTypes: ['Egress'], egress: rules, ...spec },
  });
const caller = (shape: Shape = {}, value = 'http://api') =>
  workload({ container: { env: [{ name: 'API', value }] }, ...shape });
const callee = (shape: Shape = {}) => [
  service('api', [{ port: 79 }, { targetPort: 8080 }]),
  workload({ name: 'api', ...shape }),
];
const BOTH = [caller(), callee()];
const DENY = ingress([]);
const HOST_NETWORK = { spec: { hostNetwork: true } };
const NO_ADDRESS = { pods: [{ status: { podIP: null } }] };
const IN_ARGUMENTS = caller({ container: { args: ['curl', 'http://api'] } });
const TEAM = { namespaceSelector: { matchLabels: { team: 'shop' } } };

const dropped = (why: string, target = 'api:80') => ({
  says: `web’s calls to ${target} are dropped: ${why}.`,
});
const NO_RULE = 'no rule in the policy fence lets them in';
const FROM_WEB = '{"from":[{"podSelector":{"matchLabels":{"app":"web"}}}],"ports":[{"port":8080}]}';
const TO_API = '{"to":[{"podSelector":{"matchLabels":{"app":"api"}}}],"ports":[{"port":8080}]}';
const APPENDS = { fix: `Allow web: append ${FROM_WEB}` };
const FAILED = { breaks: ['calls Deployment/web'] };
const OUTGOING = {
  field: 'spec.egress',
  at: 'Deployment/web',
  other: 'Service/api',
  identity: 'NetworkPolicy/fence egress Deployment/web Service/api',
  fix: `Allow api: append ${TO_API}`,
};

describeRule('policy-drops-call', {
  usual: {
    object: 'NetworkPolicy/fence',
    field: 'spec.ingress',
    ...dropped(NO_RULE),
    fix: `Allow web: set [${FROM_WEB}]`,
    at: 'Deployment/api',
    other: 'Deployment/web',
    pods: 'web-0',
    identity: 'NetworkPolicy/fence ingress Deployment/web Service/api',
    dependsOn: ['dns Deployment/web'],
    breaks: [],
  },
  reports: {
    'a named call': [[BOTH, DENY, observed(80, 'accepted')], { korean: '들어오는' }],
    'a dropped call once': [[BOTH, DENY, observed(80, 'ingress')], FAILED],
    'a dropped call to another port too': [
      [BOTH, DENY, observed(79, 'egress')],
      {
        ...FAILED,
        ...dropped(NO_RULE, 'api:79'),
        fix: `Allow web: set [${FROM_WEB.replace('8080', '80')}]`,
      },
      {},
    ],
    'a dropped call from the host network': [
      [caller(HOST_NETWORK), callee(), DENY, observed(80, 'ingress')],
      FAILED,
    ],
    'the port of the call behind a headless Service': [
      [caller({}, 'http://api:8080'), callee(), service('api', [{}], { clusterIP: 'None' }), DENY],
      dropped(NO_RULE, 'api:8080'),
    ],
    'a closed port if the open one is dropped too': [[BOTH, DENY, listens(3000, { pod: 'api-0' })]],
    'a real policy without claiming that it is enforced': [
      [real(), BOTH, DENY],
      { says: 'web’s calls to api:80 are not allowed: no rule in the policy fence lets them in.' },
    ],
    'the only admitted Pods': [
      [BOTH, ingress([{ from: [app('admin')], ports: [tcp(8080)] }])],
      {
        ...APPENDS,
        ...dropped('the policy allows ingress only from app=admin, but web has app=web'),
      },
    ],
    'a caller that lacks all labels': [
      [caller({ labels: {} }), callee(), ingress([{ from: [app('web')] }])],
      {
        fix: undefined,
        ...dropped('the policy allows ingress only from app=web, but web has no such label'),
      },
    ],
    'a wrong port name, and not the labels that match': [
      [BOTH, ingress([{ from: [app('web')], ports: [tcp('admin')] }])],
      { ...APPENDS, ...dropped('the policy fence does not allow port 8080') },
    ],
    'the only admitted Namespaces': [
      [BOTH, ingress([{ from: [TEAM] }])],
      { ...APPENDS, ...dropped('the policy allows ingress only from Namespaces with team=shop') },
    ],
    'no peer if there are two': [[BOTH, ingress([{ from: [app('admin'), TEAM] }])], APPENDS],
    'no peer with both selectors': [
      [BOTH, ingress([{ from: [{ ...app('admin'), ...TEAM }] }])],
      APPENDS,
    ],
    'the port if only that is wrong': [
      [
        BOTH,
        ingress([{ from: [app('web')], ports: [tcp('admin'), tcp(80)] }]),
        listens(80, { pod: 'api-0' }),
        listens(8080, { pod: 'api-0' }),
      ],
      { ...APPENDS, ...dropped('the policy fence does not allow port 8080') },
    ],
    'egress without rules': [
      [BOTH, egress([])],
      {
        ...OUTGOING,
        ...dropped('no rule in the policy fence lets them out'),
        fix: `Allow api: set [${TO_API}]`,
        korean: '나가는',
      },
    ],
    'the only Pods that it may call': [
      [BOTH, egress([{ to: [app('db')] }])],
      { ...OUTGOING, ...dropped('the policy allows egress only to app=db, but api has app=api') },
    ],
    'a policy in the Namespace of the Service': [
      [
        caller({}, 'http://api.other'),
        service('other/api'),
        workload({ name: 'other/api' }),
        ingress([{ from: [app('web')] }], {}, 'other/fence'),
      ],
      {
        ...dropped(
          'the policy allows ingress only from app=web, but web is in another Namespace',
          'api.other:80',
        ),
        object: 'NetworkPolicy/other/fence',
        at: 'Deployment/other/api',
        identity: 'NetworkPolicy/other/fence ingress Deployment/web Service/other/api',
        fix: 'Allow web: append {"from":[{"namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"default"}},"podSelector":{"matchLabels":{"app":"web"}}}],"ports":[{"port":80}]}',
      },
    ],
    'a new policy beside one that selects more Pods': [
      [BOTH, ingress([], { podSelector: {} }), ingress([], app('db'), 'web-to-api')],
      {
        fix: 'Allow web: create',
        manifest: {
          apiVersion: 'networking.k8s.io/v1',
          kind: 'NetworkPolicy',
          metadata: { name: 'web-to-api-2', namespace: 'default' },
          spec: {
            ...app('api'),
            policyTypes: ['Ingress'],
            ingress: [{ from: [app('web')], ports: [{ port: 8080 }] }],
          },
        },
      },
    ],
    'no fix for a caller without labels': [
      [caller({ labels: {} }), callee(), DENY],
      { fix: undefined },
    ],
    'a dropped call to its own Service': [
      [
        caller({}, 'http://web'),
        service('web', [{ targetPort: 8080 }]),
        workload({ name: 'canary', labels: { app: 'web' } }),
        ingress([], app('web')),
        observed(80, 'ingress'),
      ],
      {
        ...dropped(NO_RULE, 'web:80'),
        ...FAILED,
        at: 'Deployment/canary',
        identity: 'NetworkPolicy/fence ingress Deployment/web Service/web',
      },
    ],
  },
  ignores: {
    'no policy': BOTH,
    'an allowed call': [BOTH, ingress([{ from: [app('web')], ports: [tcp(8080)] }])],
    'a wrong target port beside an allowed one': [
      BOTH,
      ingress([{ ports: [tcp(3000)] }]),
      listens(3000, { pod: 'api-0' }),
      listens(3001, { pod: 'api-0' }),
    ],
    'a port that the Service lacks': [caller({}, 'http://api:81'), callee(), DENY],
    'a caller without an address': [caller(NO_ADDRESS), callee(), DENY],
    'a callee without an address': [caller(), callee(NO_ADDRESS), DENY],
    'a caller in the host network': [caller(HOST_NETWORK), callee(), DENY],
    'a callee in the host network': [caller(), callee(HOST_NETWORK), egress([])],
    'a host in arguments': [IN_ARGUMENTS, callee(), DENY, observed(80, 'ingress')],
  },
});

const DNS = [
  service('kube-system/kube-dns', [{ port: 53 }], { clusterIP: '10.96.0.10' }),
  workload({ name: 'kube-system/kube-dns' }),
];
const CLOSED = [callee(), DNS, egress([])];
const UDP = { protocol: 'UDP', port: 53 };
const PORTS = '"ports":[{"port":53,"protocol":"UDP"},{"port":53}]';
const ALLOW_DNS = `Allow DNS: set [{"to":[{"namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"kube-system"}},"podSelector":{"matchLabels":{"app":"kube-dns"}}}],${PORTS}}]`;
const CRASHING = { pods: [unready(backingOff(terminated(1)))] };
const unseen = (rules: object[], spec: object = {}) => [
  real('Service/kube-system'),
  BOTH,
  egress(rules, spec),
];
const UNSEEN = {
  says: 'web is not allowed to resolve DNS names: the NetworkPolicy fence blocks port 53.',
  fix: `Allow DNS: append {"to":[{"namespaceSelector":{}}],${PORTS}}`,
};

describeRule('policy-drops-dns', {
  usual: {
    object: 'NetworkPolicy/fence',
    field: 'spec.egress',
    says: 'web cannot resolve DNS names: the NetworkPolicy fence blocks port 53.',
    fix: ALLOW_DNS,
    at: 'Deployment/web',
    other: 'Service/kube-system/kube-dns',
    pods: 'web-0',
    breaks: ['dns Deployment/web'],
  },
  reports: {
    'a Pod that names a call': [
      [caller(), CLOSED, observed('api', 'resolved')],
      { korean: '조회할 수 없습니다' },
    ],
    'a Pod that also names its own Service': [
      [caller({}, 'http://web,http://api'), service('web'), CLOSED],
    ],
    'a dropped query': [
      [workload(), CLOSED, observed(80, 'accepted'), observed('example.com', 'dns dropped')],
      { breaks: ['dns Deployment/web', 'calls Deployment/web'] },
    ],
    'a fix that ends a back-off': [
      [caller(CRASHING), CLOSED],
      { fix: `${ALLOW_DNS}, restart Deployment/web` },
    ],
    'no restart for a StatefulSet': [
      [caller({ ...CRASHING, kind: 'StatefulSet' }), CLOSED],
      { at: 'StatefulSet/web', breaks: ['dns StatefulSet/web'] },
    ],
    'unseen servers if only TCP may leave': [unseen([{ ports: [tcp(53)] }]), UNSEEN],
    'unseen servers if UDP stays in the Namespace': [
      unseen([{ to: [app('db')], ports: [UDP] }]),
      UNSEEN,
    ],
    'unseen servers at the policy that has rules': [
      [
        unseen([{ ports: [tcp(80)] }]),
        ingress([], { ...app('web'), policyTypes: ['Egress'] }, 'deny'),
      ],
      UNSEEN,
    ],
    'the real servers if only other Namespaces are hidden': [
      [real('Service/other'), caller(), CLOSED],
      { says: UNSEEN.says },
    ],
  },
  ignores: {
    'no policy': [BOTH, DNS],
    'an open port 53': [BOTH, DNS, egress([{ ports: [UDP] }])],
    'a Pod that names no call': [workload(), CLOSED],
    'a host in arguments': [IN_ARGUMENTS, CLOSED],
    'a Pod with another resolver': [caller({ spec: { dnsPolicy: 'Default' } }), CLOSED],
    'a Pod in the host network': [
      caller({ spec: { hostNetwork: true, dnsPolicy: 'ClusterFirstWithHostNet' } }),
      CLOSED,
    ],
    'a Pod without an address': [caller(NO_ADDRESS), CLOSED],
    'a cluster without DNS': [BOTH, egress([])],
    'unseen servers if everything may leave': unseen([{ to: [app('db')] }, {}]),
    'unseen servers if UDP may go to a Namespace': unseen([
      { to: [app('db'), TEAM], ports: [tcp(53), UDP] },
    ]),
    'unseen servers if UDP may go to addresses': unseen([
      { to: [{ ipBlock: { cidr: '10.0.0.0/8' } }] },
    ]),
    'unseen servers and a policy for ingress': unseen([], { policyTypes: ['Ingress'] }),
    'unseen servers and a policy for other Pods': unseen([], app('db')),
  },
});
