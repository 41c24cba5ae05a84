import { toPem } from '../../../../engine/api/certificates/placeholders.ts';
import { GATEWAY_GROUP } from '../../../../engine/api/gateway/fields.ts';
import { EPOCH } from '../../../../engine/sim/time.ts';
import { describeRule } from '../../../../tooling/testing/diagnosis/describeRule.ts';
import {
  gateway,
  https,
  refusedRoute,
  route,
  sendsTo,
} from '../../../../tooling/testing/diagnosis/gateways.ts';
import {
  aged,
  ago,
  condition,
  object,
  real,
  service,
} from '../../../../tooling/testing/diagnosis/objects.ts';

const ISTIO = { spec: { gatewayClassName: 'istio' } };
const foreign = (...patches: object[]) =>
  object(
    'Gateway',
    'edge',
    ISTIO,
    { spec: { listeners: [{ name: 'http' }, { name: 'https' }] } },
    ...patches,
  );
const istioClass = (patch: object = {}, name = 'istio') =>
  object('GatewayClass', name, { spec: { controllerName: 'istio.io/gateway' } }, patch);
const ACCEPTED = condition('Accepted', 'True');

describeRule('gateway-no-controller', {
  usual: {
    object: 'Gateway/edge',
    field: 'spec.gatewayClassName',
    says: 'No controller handles the class istio.',
    fix: 'Install one: install gateway',
  },
  reports: {
    'a simulated Gateway at once, whatever its status': [
      [foreign(aged(0), ACCEPTED), istioClass(ACCEPTED)],
    ],
    'the class of the add-on as a fix': [
      gateway([{}], ISTIO),
      {
        says: 'No controller handles the class istio. The installed controller handles kubarium.',
        fix: 'Use kubarium: set "kubarium"',
      },
    ],
    'no fix if another controller has that class': [[foreign(), istioClass({}, 'kubarium')]],
    'a real class without a controller at once': [[real(), foreign(aged(0)), istioClass()]],
    'a real Gateway without a status after 30 s': [
      [real(), foreign(aged(30)), istioClass(ACCEPTED)],
    ],
  },
  ignores: {
    'a served class': gateway(),
    'a real Gateway with a status': [real(), foreign(ACCEPTED)],
    'a real Gateway of an accepted class for 29 s': [
      real(),
      foreign(aged(29)),
      istioClass(ACCEPTED),
    ],
    'a real Gateway of an unknown class for 29 s': [real('GatewayClass'), foreign(aged(29))],
  },
});

const refusedListener = {
  status: {
    listeners: [
      { name: 'https', ...condition('Accepted', 'False', { message: 'No port.' }).status },
    ],
  },
};
const REFUSED = condition('Accepted', 'False', {
  reason: 'Invalid',
  message: 'Too many listeners.',
});
const unprogrammed = (seconds: number) =>
  foreign(
    condition('Programmed', 'False', {
      reason: 'AddressNotAssigned',
      lastTransitionTime: ago(seconds),
    }),
  );
const ofListener = (index: number, name: string, why: string) => ({
  field: `spec.listeners[${index}]`,
  says: `The listener ${name} is not accepting requests. ${why}.`,
});

describeRule('gateway-not-accepted', {
  usual: { object: 'Gateway/edge', field: 'spec.addresses' },
  reports: {
    'an address of an unknown type': [
      gateway([{}], { spec: { addresses: [{ type: 'Hostname' }] } }),
      {
        says: 'The Gateway is not accepting requests. not modelled: addresses of the type Hostname.',
      },
    ],
    'an address that cannot be used': [
      gateway(
        [{}],
        condition('Programmed', 'False', {
          reason: 'AddressNotUsable',
          message: '192.0.2.1 is taken.',
        }),
      ),
      { says: 'The Gateway is not accepting requests. 192.0.2.1 is taken.' },
    ],
    'the only listener, not its Gateway': [
      gateway([{ name: 'db', protocol: 'TCP' }]),
      ofListener(0, 'db', 'not modelled: listeners of the protocol TCP'),
    ],
    'the HTTPS listener that names no Secret': [
      gateway([https({ name: 'missing' }), { ...https(), name: 'bare', port: 8443 }]),
      ofListener(1, 'bare', 'An HTTPS listener needs tls.certificateRefs'),
    ],
    'a real listener before its Gateway': [
      [real(), foreign(REFUSED, refusedListener)],
      ofListener(1, 'https', 'No port'),
    ],
    'a real Gateway that is refused': [
      [real(), foreign(REFUSED)],
      { field: 'spec', says: 'The Gateway is not accepting requests. Too many listeners.' },
    ],
    'a real Gateway that is not programmed after 300 s': [
      [real(), unprogrammed(300)],
      { says: 'The Gateway is not accepting requests. AddressNotAssigned.' },
    ],
  },
  ignores: {
    'a valid Gateway': gateway([{}], ACCEPTED),
    'a listener that serves some of its kinds': gateway([
      { allowedRoutes: { kinds: [{ group: GATEWAY_GROUP, kind: 'GRPCRoute' }] } },
    ]),
    'a conflict, which has its own rule': gateway([{}, { ...https(), port: 80 }]),
    'the status of a simulated Gateway without a controller': foreign(REFUSED),
    'an accepted real Gateway': [real(), foreign(ACCEPTED)],
    'a real Gateway that is not programmed for 299 s': [real(), unprogrammed(299)],
    'missing Secrets, which have their own rule': gateway([
      https({ name: 'shop-tls' }),
      { ...https({ name: 'news-tls' }), name: 'news', port: 8443 },
    ]),
  },
});

const HTTPS_ON_80 = { ...https(), port: 80 };
const conflict = (index: number, names: string, port: number) => ({
  field: `spec.listeners[${index}].port`,
  says: `The listeners ${names} use port ${port} for both HTTP and HTTPS, so neither accepts requests.`,
  identity: `Gateway/edge ${port}`,
});

describeRule('listener-conflict', {
  usual: { object: 'Gateway/edge' },
  reports: {
    'the later of two listeners': [gateway([{}, HTTPS_ON_80]), conflict(1, 'http and https', 80)],
    'the rival on the same port': [
      gateway([{}, https(), { name: 'plain', port: 443 }, { ...HTTPS_ON_80, name: 'tls' }]),
      conflict(2, 'https and plain', 443),
      conflict(3, 'http and tls', 80),
    ],
    'no listener of another protocol': [
      gateway([
        { name: 'udp', protocol: 'UDP' },
        {},
        { name: 'www' },
        HTTPS_ON_80,
        { name: 'tcp', protocol: 'TCP' },
      ]),
      conflict(3, 'http and https', 80),
    ],
  },
  ignores: {
    'different ports': gateway([{}, https()]),
    'a Gateway without a controller': gateway([{}, HTTPS_ON_80], ISTIO),
  },
});

function tlsSecret(facts: object = {}, name = 'shop-tls', key = 'shop') {
  const usual = {
    key: 'shop',
    subject: '/CN=Shop',
    from: 0,
    until: 2 * EPOCH,
    names: ['DNS:shop.test'],
  };
  const data = {
    'tls.crt': btoa(toPem('CERTIFICATE', { ...usual, ...facts })),
    'tls.key': btoa(toPem('PRIVATE KEY', { key })),
  };
  return object('Secret', name, { type: 'kubernetes.io/tls', data });
}

const grant = (from: string, kind: string, name: string) => ({
  apiVersion: `${GATEWAY_GROUP}/v1`,
  kind: 'ReferenceGrant',
  metadata: { name: `default-to-${kind.toLowerCase()}-${name}`, namespace: 'other' },
  spec: {
    from: [{ group: GATEWAY_GROUP, kind: from, namespace: 'default' }],
    to: [{ group: '', kind, name }],
  },
});
const across = (patch: object = {}) => route({ rules: [sendsTo({ namespace: 'other' })] }, patch);
const NO_FIX = { fix: undefined, manifest: undefined };

describeRule('grant-missing', {
  usual: {
    object: 'HTTPRoute/shop',
    field: 'spec.rules[0].backendRefs[0].namespace',
    says: 'No ReferenceGrant in other allows HTTPRoutes in default to use the Service web.',
    fix: 'Add a ReferenceGrant: create',
    manifest: grant('HTTPRoute', 'Service', 'web'),
    other: 'Service/other/web',
    identity: 'HTTPRoute/shop Service/other/web',
  },
  reports: {
    'a backend in another Namespace': [[across(), service('other/web')]],
    'no fix for a Service that does not exist': [across(), NO_FIX],
    'a certificate in another Namespace': [
      [gateway([https({ name: 'shop-tls', namespace: 'other' })]), tlsSecret({}, 'other/shop-tls')],
      {
        object: 'Gateway/edge',
        field: 'spec.listeners[0].tls.certificateRefs[0].namespace',
        says: 'No ReferenceGrant in other allows Gateways in default to use the Secret shop-tls.',
        manifest: grant('Gateway', 'Secret', 'shop-tls'),
        other: 'Secret/other/shop-tls',
        identity: 'Gateway/edge Secret/other/shop-tls',
      },
    ],
    'the status if grants may not be read': [
      [
        real('ReferenceGrant/other'),
        across(refusedRoute('ResolvedRefs', 'RefNotPermitted', 'Denied')),
      ],
      {
        ...NO_FIX,
        field: 'spec.rules',
        says: 'A backend cannot be used: Denied',
        other: undefined,
        identity: undefined,
      },
    ],
  },
  ignores: {
    'a backend in the same Namespace': [route(), service('web')],
    'a granted backend': [
      across(),
      object('ReferenceGrant', 'other/web', grant('HTTPRoute', 'Service', 'web')),
    ],
    'another reason in the status': [
      real('ReferenceGrant/other'),
      across(refusedRoute('ResolvedRefs', 'BackendNotFound')),
    ],
  },
});

const SHOP_TLS = { name: 'shop-tls' };
const secured = (hostname = 'shop.test', ...more: object[]) =>
  gateway([{ ...https(SHOP_TLS, ...more), hostname }]);
const ingressFor = (...hosts: string[]) => [
  real(),
  object('Ingress', 'shop', {
    spec: { tls: [{ hosts, secretName: 'shop-tls' }] },
    status: { loadBalancer: { ingress: [{ ip: '192.0.2.1' }] } },
  }),
];
const ofClass = (ingressClassName: string, annotations: object = {}) => [
  real(),
  object('Ingress', 'shop', ingressFor('shop.test')[1]!, {
    metadata: { annotations },
    spec: { ingressClassName },
  }),
];
const GKE_CERTIFICATE = { 'networking.gke.io/managed-certificates': 'shop' };
const AT_GATEWAY = {
  object: 'Gateway/edge',
  field: 'spec.listeners[0].tls.certificateRefs[0].name',
  other: 'Secret/shop-tls',
  identity: 'Gateway/edge Secret/shop-tls',
};
const AT_INGRESS = {
  object: 'Ingress/shop',
  field: 'spec.tls[0].secretName',
  identity: 'Ingress/shop Secret/shop-tls',
};
const WRONG_KEY = tlsSecret({}, 'shop-tls', 'another');
const SIMILAR = 'The certificate’s Secret shop-tls does not exist. Did you mean shop-tsl?';
const SECOND_USE = 'spec.listeners[0].tls.certificateRefs[2].name';

describeRule('certificate-missing', {
  usual: { ...AT_GATEWAY, says: 'The certificate’s Secret shop-tls does not exist.' },
  reports: {
    'the Secret of a Gateway': [secured()],
    'the Secret of an Ingress': [ingressFor('shop.test'), AT_INGRESS],
    'the Secret of nginx beside a cloud’s annotation': [
      ofClass('nginx', GKE_CERTIFICATE),
      AT_INGRESS,
    ],
    'the Secret of GKE’s controller': [ofClass('gce'), AT_INGRESS],
    'no similar Secret of another type': [
      [secured(), object('Secret', 'shop-tsl', { type: 'Opaque' })],
    ],
    'each use of a mistyped name, and fixes only those': [
      [secured('shop.test', { name: 'news' }, SHOP_TLS), tlsSecret({}, 'shop-tsl')],
      { says: SIMILAR, fix: `Use shop-tsl: set "shop-tsl", set ${SECOND_USE} "shop-tsl"` },
      {
        says: 'The certificate’s Secret news does not exist.',
        field: 'spec.listeners[0].tls.certificateRefs[1].name',
        other: 'Secret/news',
        identity: 'Gateway/edge Secret/news',
      },
      {
        says: SIMILAR,
        field: SECOND_USE,
        fix: `Use shop-tsl: set ${AT_GATEWAY.field} "shop-tsl", set "shop-tsl"`,
      },
    ],
  },
  ignores: {
    'a valid Secret': [secured(), tlsSecret()],
    'an invalid Secret': [secured(), WRONG_KEY],
    'the class alb': ofClass('alb'),
    'another class of AWS’s controller': [
      ofClass('public'),
      object('IngressClass', 'public', { spec: { controller: 'ingress.k8s.aws/alb' } }),
    ],
    'a certificate that GKE manages': ofClass('gce', GKE_CERTIFICATE),
  },
});

const LONG_LABEL = btoa(toPem('A'.repeat(30), { key: '' }));

describeRule('certificate-invalid', {
  usual: {
    ...AT_GATEWAY,
    says: 'The Secret shop-tls has no valid certificate and key pair: tls: private key does not match public key.',
  },
  reports: {
    'a wrong key at a Gateway': [[secured(), WRONG_KEY]],
    'a wrong key at an Ingress': [[ingressFor('shop.test'), WRONG_KEY], AT_INGRESS],
    'the first 120 characters of the error': [
      [secured(), object('Secret', 'shop-tls', { data: { 'tls.crt': LONG_LABEL } })],
      {
        says: 'The Secret shop-tls has no valid certificate and key pair: tls: failed to find "CERTIFICATE" PEM block in certificate input after skipping PEM blocks of the following types: [AAA….',
      },
    ],
  },
  ignores: { 'a valid Secret': [secured(), tlsSecret()], 'a missing Secret': secured() },
});

describeRule('certificate-expired', {
  usual: {
    ...AT_GATEWAY,
    says: 'The certificate in shop-tls expired on 2025-12-31, so clients reject it.',
  },
  reports: {
    'the first moment after its end': [[secured(), tlsSecret({ until: EPOCH - 1 })]],
    'the certificate of an Ingress': [
      [ingressFor('shop.test'), tlsSecret({ until: EPOCH - 1 })],
      AT_INGRESS,
    ],
    'the last moment before its start': [
      [secured(), tlsSecret({ from: EPOCH + 1 })],
      { says: 'The certificate in shop-tls is not valid before 2026-01-01, so clients reject it.' },
    ],
  },
  ignores: {
    'its first moment': [secured(), tlsSecret({ from: EPOCH })],
    'its last moment': [secured(), tlsSecret({ until: EPOCH })],
    'a missing Secret': secured(),
  },
});

const onlyFor = (names: string) => ({
  says: `The certificate in shop-tls is not valid for news.test, only for ${names}.`,
});
const NEWS_TLS = { name: 'news-tls' };

describeRule('certificate-wrong-name', {
  usual: { ...AT_GATEWAY, ...onlyFor('shop.test'), identity: undefined },
  reports: {
    'the host of a listener': [[secured('news.test'), tlsSecret()]],
    'the host of a route on a wildcard': [
      [secured('*.test'), route({ hostnames: ['news.test'] }), tlsSecret()],
    ],
    'the uncovered host of an Ingress': [
      [ingressFor('shop.test', 'news.test'), tlsSecret()],
      { ...AT_INGRESS, identity: undefined },
    ],
    'all alternative names': [
      [secured('news.test'), tlsSecret({ names: ['DNS:a.test', 'IP:192.0.2.1', 'DNS:b.test'] })],
      onlyFor('a.test, b.test'),
    ],
    'the common name without those': [
      [secured('news.test'), tlsSecret({ names: [] })],
      onlyFor('Shop'),
    ],
    'the subject without a common name': [
      [secured('news.test'), tlsSecret({ names: [], subject: '/O=Shop' })],
      onlyFor('/O=Shop'),
    ],
  },
  ignores: {
    'a covered host': [secured(), tlsSecret()],
    'a host in the common name': [secured(), tlsSecret({ names: [], subject: '/CN=shop.test' })],
    'a wildcard host': [ingressFor('*.news.test'), tlsSecret()],
    'a host of the second certificate': [
      secured('news.test', NEWS_TLS),
      tlsSecret(),
      tlsSecret({ names: ['DNS:news.test'] }, 'news-tls'),
    ],
    'a host that a missing second certificate may cover': [
      secured('news.test', NEWS_TLS),
      tlsSecret(),
    ],
    'a listener without certificates': gateway([{ ...https(), hostname: 'news.test' }]),
  },
});
