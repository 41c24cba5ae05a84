import { toPem } from '../../engine/api/certificates/placeholders.ts';
import type { BrokenApp } from './BrokenApp.ts';
import { edited, ingressTo, plus } from './smallApp.ts';

const API = 'gateway.networking.k8s.io/v1';
const HTTP = '{ name: http, protocol: HTTP, port: 80 }';
const GATEWAY = 'Gateway/default/edge';
const ROUTE = 'HTTPRoute/default/shop';

interface Parts {
  readonly className?: string;
  readonly listeners?: string;
  readonly parent?: string;
  readonly backend?: string;
  /** Replaces the rule with the backend. */
  readonly rule?: string;
  /** The Namespace of the Gateway. */
  readonly home?: string;
  readonly more?: Readonly<Record<string, string>>;
}

/** Returns the small application behind a Gateway, with some parts replaced. */
export function behindGateway(parts: Parts): string {
  const { className = 'kubarium', listeners = HTTP, home = '', more } = parts;
  const { parent = 'name: edge', backend = 'name: web, port: 80' } = parts;
  const { rule = `backendRefs: [{ ${backend} }]` } = parts;
  return plus({
    'v1 Namespace infra': '',
    ...more,
    [`${API} Gateway edge ${home}`]: `spec: { gatewayClassName: ${className}, listeners: [${listeners}] }`,
    [`${API} HTTPRoute shop`]: `spec: { ${parent && `parentRefs: [{ ${parent} }], `}hostnames: [shop.test], rules: [{ ${rule} }] }`,
  });
}

function tlsSecret(host: string, until = 4e15, key = 'shop'): string {
  const subject = `/CN=${host}`;
  const facts = { key: 'shop', subject, issuer: subject, from: 0, until, names: [`DNS:${host}`] };
  const data = { 'tls.crt': toPem('CERTIFICATE', facts), 'tls.key': toPem('PRIVATE KEY', { key }) };
  return `type: kubernetes.io/tls\nstringData: ${JSON.stringify(data)}`;
}

const https = (ref: string): string =>
  `{ name: https, protocol: HTTPS, port: 443, tls: { certificateRefs: [{ ${ref} }] } }`;

const withCertificate = (secret: string, name = 'shop-tls'): Parts => ({
  listeners: https(`name: ${name}`),
  more: { 'v1 Secret shop-tls': secret },
});

const redirect = (scheme: string): string =>
  `filters: [{ type: RequestRedirect, requestRedirect: { scheme: ${scheme} } }]`;

const IN_INFRA = { home: 'infra', parent: 'name: edge, namespace: infra' };

function broken(
  [id, variant]: readonly [BrokenApp['id'], string?],
  [object, does]: readonly [string, BrokenApp['does']],
  parts: Parts,
  sentence: string,
): BrokenApp {
  const manifest = behindGateway(parts);
  return {
    id,
    ...(variant && { variant }),
    addon: 'gateway',
    object,
    does,
    manifest,
    sentence,
    seconds: 5,
  };
}

/** The cases of Gateway API and of certificates. */
export const GATEWAY_APPS: readonly BrokenApp[] = [
  broken(
    ['gateway-no-controller'],
    [GATEWAY, 'edit'],
    { className: 'nginx' },
    'No controller handles the class nginx. The installed controller handles kubarium.',
  ),
  broken(
    ['gateway-not-accepted'],
    [GATEWAY, 'line'],
    { listeners: `${HTTP}, { name: db, protocol: TCP, port: 5432 }` },
    'The listener db is not accepting requests. not modelled: listeners of the protocol TCP.',
  ),
  broken(
    ['listener-conflict'],
    [GATEWAY, 'line'],
    {
      ...withCertificate(tlsSecret('shop.test')),
      listeners: `${https('name: shop-tls')}, ${edited('80', '443', HTTP)}`,
    },
    'The listeners https and http use port 443 for both HTTP and HTTPS, so neither accepts requests.',
  ),
  broken(
    ['route-no-parent'],
    [ROUTE, 'edit'],
    { parent: '' },
    'The route is not attached to a Gateway because it has no parentRefs.',
  ),
  broken(
    ['route-gateway-missing'],
    [ROUTE, 'edit'],
    { parent: 'name: egde' },
    'There is no Gateway egde. Did you mean edge?',
  ),
  broken(
    ['route-not-accepted', 'listener'],
    [ROUTE, 'edit'],
    { parent: 'name: edge, sectionName: web' },
    'Not accepted: the Gateway has no listener web, only http. NoMatchingParent',
  ),
  broken(
    ['route-not-accepted', 'Namespace'],
    [ROUTE, 'edit'],
    IN_INFRA,
    'Not accepted: the listener http allows routes only from infra. NotAllowedByListeners',
  ),
  broken(
    ['route-not-accepted', 'label'],
    [ROUTE, 'edit'],
    {
      ...IN_INFRA,
      more: { 'v1 Namespace default': '' },
      listeners: edited(
        '80',
        '80, allowedRoutes: { namespaces: { from: Selector, selector: { matchLabels: { edge: "yes" } } } }',
        HTTP,
      ),
    },
    'Not accepted: the listener http allows routes only from Namespaces with edge=yes. NotAllowedByListeners',
  ),
  broken(
    ['route-not-accepted', 'host'],
    [ROUTE, 'edit'],
    { listeners: edited('80', '80, hostname: store.test', HTTP) },
    'Not accepted: the route is for shop.test, but the Gateway listens for store.test. NoMatchingListenerHostname',
  ),
  broken(
    ['route-redirect-loop', 'http'],
    [ROUTE, 'line'],
    { rule: redirect('http') },
    'Rule 1 redirects to itself on the listener http, causing a redirect loop.',
  ),
  broken(
    ['route-redirect-loop', 'both listeners'],
    [ROUTE, 'edit'],
    {
      ...withCertificate(tlsSecret('shop.test')),
      listeners: `${HTTP}, ${https('name: shop-tls')}`,
      rule: redirect('https'),
    },
    'Rule 1 redirects to itself on the listener https, causing a redirect loop.',
  ),
  broken(
    ['route-redirect-closed'],
    [ROUTE, 'line'],
    { rule: redirect('https') },
    'Rule 1 redirects to HTTPS, but the Gateway has no HTTPS listener.',
  ),
  broken(
    ['route-no-backend', 'none'],
    [ROUTE, 'line'],
    { rule: 'matches: [{ path: { value: /shop } }]' },
    'Rule 1 has no backend, so all matching requests fail.',
  ),
  broken(
    ['route-no-backend', 'weight'],
    [ROUTE, 'edit'],
    { backend: 'name: web, port: 80, weight: 0' },
    'Every backend in rule 1 has weight 0, so all matching requests fail.',
  ),
  broken(
    ['route-backend-missing'],
    [ROUTE, 'edit'],
    { backend: 'name: web, port: 8080' },
    'The route forwards to web:8080, but the Service exposes only 80.',
  ),
  broken(
    ['grant-missing', 'backend'],
    [ROUTE, 'create'],
    {
      backend: 'name: db, namespace: infra, port: 80',
      more: { 'v1 Service db infra': 'spec: { ports: [{ port: 80 }] }' },
    },
    'No ReferenceGrant in infra allows HTTPRoutes in default to use the Service db.',
  ),
  broken(
    ['grant-missing', 'certificate'],
    [GATEWAY, 'create'],
    {
      listeners: https('name: shop-tls, namespace: infra'),
      more: { 'v1 Secret shop-tls infra': tlsSecret('shop.test') },
    },
    'No ReferenceGrant in infra allows Gateways in default to use the Secret shop-tls.',
  ),
  broken(
    ['certificate-missing'],
    [GATEWAY, 'edit'],
    withCertificate(tlsSecret('shop.test'), 'shop-tsl'),
    'The certificate’s Secret shop-tsl does not exist. Did you mean shop-tls?',
  ),
  broken(
    ['certificate-invalid'],
    [GATEWAY, 'line'],
    withCertificate(tlsSecret('shop.test', 4e15, 'other')),
    'The Secret shop-tls has no valid certificate and key pair: tls: private key does not match public key.',
  ),
  broken(
    ['certificate-expired'],
    [GATEWAY, 'line'],
    withCertificate(tlsSecret('shop.test', 1e15)),
    'The certificate in shop-tls expired on 2001-09-09, so clients reject it.',
  ),
  {
    id: 'certificate-wrong-name',
    addon: 'ingress',
    object: 'Ingress/default/shop',
    sentence: 'The certificate in shop-tls is not valid for shop.test, only for store.test.',
    does: 'line',
    manifest: plus(
      { 'v1 Secret shop-tls': tlsSecret('store.test') },
      edited(
        'Name: nginx',
        'Name: nginx\n  tls: [{ hosts: [shop.test], secretName: shop-tls }]',
        ingressTo('web'),
      ),
    ),
    seconds: 5,
  },
];

const TO_ALL = 'allowedRoutes: { namespaces: { from: All } }';
const to = (name: string, more = ''): string => `backendRefs: [{ name: ${name}, port: 80${more} }]`;
const at = (path: string): string => `matches: [{ path: { value: ${path} } }]`;

/** A Gateway in `infra` for a route in `default`, which has a rule for each way in which a request can end. */
export const SHARED_GATEWAY = plus({
  'v1 Namespace infra': '',
  'v1 Secret shop-tls infra': tlsSecret('shop.test'),
  'v1 Service db infra': 'spec: { ports: [{ port: 80 }] }',
  'v1 Service empty': 'spec: { ports: [{ port: 80 }] }',
  'v1 Service echo': 'spec: { selector: { app: echo }, ports: [{ port: 80, targetPort: 3000 }] }',
  'apps/v1 Deployment echo':
    'spec: { selector: { matchLabels: { app: echo } }, template: { metadata: { labels: { app: echo } }, spec: { containers: [{ name: echo, image: registry.k8s.io/gateway-api/echo-basic }] } } }',
  [`${API} Gateway edge infra`]: `spec:
  gatewayClassName: kubarium
  listeners:
    - { name: http, protocol: HTTP, port: 80, hostname: '*.test', ${TO_ALL} }
    - { name: https, protocol: HTTPS, port: 443, tls: { certificateRefs: [{ name: shop-tls }] }, ${TO_ALL} }
    - { name: bare, protocol: HTTPS, port: 8443, tls: { certificateRefs: [{ name: none }] } }`,
  [`${API} HTTPRoute shop`]: `spec:
  parentRefs: [{ name: edge, namespace: infra }]
  hostnames: [shop.test]
  rules:
    - { ${to('web')} }
    - ${at('/api')}
      filters: [{ type: URLRewrite, urlRewrite: { path: { type: ReplacePrefixMatch, replacePrefixMatch: /v1 } } }]
      backendRefs: [{ name: echo, port: 80, weight: 90 }, { name: web, port: 80, weight: 10 }]
    - { matches: [{ path: { value: /api }, headers: [{ name: x-beta, value: 'yes' }] }], ${to('echo')} }
    - { ${at('/old')}, filters: [{ type: RequestRedirect, requestRedirect: { scheme: https, statusCode: 301 } }] }
    - { ${at('/gone')}, ${to('gone')} }
    - { ${at('/secret')}, ${to('db', ', namespace: infra')} }
    - { ${at('/empty')}, ${to('empty')} }
    - { ${at('/slow')}, timeouts: { request: 1s }, ${to('echo')} }`,
});
