import { GATEWAY_GROUP } from '../../../../engine/api/gateway/fields.ts';
import { describeRule } from '../../../../tooling/testing/diagnosis/describeRule.ts';
import {
  gateway,
  https,
  parent,
  refusedRoute,
  route,
  sendsTo,
} from '../../../../tooling/testing/diagnosis/gateways.ts';
import { condition, object, real, service } from '../../../../tooling/testing/diagnosis/objects.ts';

const ROUTE = 'HTTPRoute/shop';
const named = (name: string) => gateway([{}], {}, name);
const attached = (reference: object) => route({ parentRefs: [parent(reference)] });

describeRule('route-no-parent', {
  usual: {
    object: ROUTE,
    field: 'spec.parentRefs',
    says: 'The route is not attached to a Gateway because it has no parentRefs.',
  },
  reports: {
    'the only Gateway as a fix': [
      [route({ parentRefs: null }), gateway()],
      { fix: 'Attach it to edge: set [{"name":"edge"}]' },
    ],
    'an empty list without choosing a Gateway': [
      [route({ parentRefs: [] }), gateway(), named('inner')],
    ],
  },
  ignores: { 'a route with a parent': route() },
});

describeRule('route-gateway-missing', {
  usual: {
    object: ROUTE,
    field: 'spec.parentRefs[0].name',
    says: 'There is no Gateway edge.',
    other: 'Gateway/edge',
  },
  reports: {
    'a missing Gateway among others': [[route(), named('inner'), named('outer')]],
    'the index among parents of all kinds': [
      route({ parentRefs: [parent({ kind: 'Service' }), parent()] }),
      { field: 'spec.parentRefs[1].name' },
    ],
    'a similar name': [
      [route(), named('egde'), named('inner')],
      { says: 'There is no Gateway edge. Did you mean egde?', fix: 'Use egde: set "egde"' },
    ],
    'the only Gateway of the named Namespace': [
      [attached({ namespace: 'other' }), named('other/inner'), named('outer')],
      {
        says: 'There is no Gateway edge. Did you mean inner?',
        fix: 'Use inner: set "inner"',
        other: 'Gateway/other/edge',
      },
    ],
    'a Gateway in another Namespace': [
      [route(), named('other/edge')],
      {
        says: 'There is no Gateway edge in default, but there is one in other.',
        fix: 'Use the one in other: set spec.parentRefs[0].namespace "other"',
      },
    ],
  },
  ignores: { 'an existing Gateway': [route(), gateway()] },
});

const noSection = (name: string, names: string) => ({
  field: 'spec.parentRefs[0].sectionName',
  says: `Not accepted: the Gateway has no listener ${name}, only ${names}. NoMatchingParent`,
});
const noPort = (ports: string) => ({
  field: 'spec.parentRefs[0].port',
  says: `Not accepted: the route specifies port 81, but the Gateway listens on ${ports}. NoMatchingParent`,
});
const notAllowed = (why: string) => ({
  says: `Not accepted: the listener ${why}. NotAllowedByListeners`,
  other: 'Gateway/other/edge',
});
const noHost = (own: string, offered: string) => ({
  field: 'spec.hostnames',
  says: `Not accepted: the route is for ${own}, but the Gateway listens for ${offered}. NoMatchingListenerHostname`,
});
const fromOutside = (listeners: object[], reference: object = {}) => [
  gateway(listeners, {}, 'other/edge'),
  attached({ namespace: 'other', ...reference }),
];
const selecting = (selector: object) =>
  fromOutside([{ allowedRoutes: { namespaces: { from: 'Selector', selector } } }]);
const onlyWith = (labels: string) =>
  notAllowed(`http allows routes only from Namespaces with ${labels}`);
const forHosts = (hostnames: string[], ...offered: string[]) => [
  route({ hostnames }),
  gateway(offered.map((hostname, i) => ({ hostname, name: `http-${i}`, port: 80 + i }))),
];
const allowDefault = (index: number) =>
  `Allow routes from default: set spec.listeners[${index}].allowedRoutes.namespaces {"from":"Selector","selector":{"matchExpressions":[{"key":"kubernetes.io/metadata.name","operator":"In","values":["other","default"]}]}} in Gateway/other/edge`;
const BOTH = gateway([{}, https()]);
const TCP = { name: 'db', port: 5432, protocol: 'TCP' };
const REFUSED = refusedRoute('Accepted', 'Pending', 'Not yet.');
const REPORTED = { says: 'Not accepted: Not yet. Pending' };
const ISTIO = { spec: { gatewayClassName: 'istio' } };
const RETRIES = { ...sendsTo({}), retry: { attempts: 2 } };

describeRule('route-not-accepted', {
  usual: { object: ROUTE, field: 'spec.parentRefs[0]', other: 'Gateway/edge' },
  reports: {
    'a wrong section and the only listener': [
      [gateway(), attached({ sectionName: 'web' })],
      { ...noSection('web', 'http'), fix: 'Use http: set "http"' },
    ],
    'a mistyped section': [
      [BOTH, attached({ sectionName: 'htps' })],
      { ...noSection('htps', 'http, https'), fix: 'Use https: set "https"' },
    ],
    'a wrong section without choosing': [
      [BOTH, attached({ sectionName: 'web' })],
      noSection('web', 'http, https'),
    ],
    'only the parent that fails': [
      [BOTH, route({ parentRefs: [parent(), parent({ port: 81 })] })],
      { ...noPort('80, 443'), field: 'spec.parentRefs[1].port' },
    ],
    'the port of the named section': [
      [BOTH, attached({ sectionName: 'https', port: 81 })],
      { ...noPort('443'), fix: 'Use port 443: set 443' },
    ],
    'a port of two listeners once': [
      [gateway([{}, { name: 'www' }]), attached({ port: 81 })],
      { ...noPort('80'), fix: 'Use port 80: set 80' },
    ],
    'a listener of another protocol': [
      fromOutside([{}, TCP], { port: 5432 }),
      notAllowed('db does not allow HTTPRoutes'),
    ],
    'the listener that could be opened': [
      fromOutside([TCP, {}]),
      { ...notAllowed('http allows routes only from other'), fix: allowDefault(1) },
    ],
    'the named one of two closed listeners': [
      fromOutside([{}, https()], { sectionName: 'https' }),
      { ...notAllowed('https allows routes only from other'), fix: allowDefault(1) },
    ],
    'two closed listeners without choosing': [
      fromOutside([{}, https()]),
      notAllowed('http allows routes only from other'),
    ],
    'a label that the Namespace lacks': [
      selecting({ matchLabels: { team: 'shop' } }),
      {
        ...onlyWith('team=shop'),
        fix: 'Label Namespace default with team=shop: set metadata.labels.team "shop" in Namespace/default',
      },
    ],
    'no fix for an expression': [
      selecting({
        matchLabels: { team: 'shop' },
        matchExpressions: [{ key: 'tier', operator: 'Exists' }],
      }),
      onlyWith('team=shop,tier'),
    ],
    'no fix for the label with the name': [
      selecting({ matchLabels: { 'kubernetes.io/metadata.name': 'shop' } }),
      onlyWith('kubernetes.io/metadata.name=shop'),
    ],
    'the only host as a fix': [
      forHosts(['a.test'], 'b.test', 'b.test'),
      { ...noHost('a.test', 'b.test'), fix: 'Use b.test: set spec.hostnames[0] "b.test"' },
    ],
    'no fix for two hosts of the route': [
      forHosts(['a.test', 'c.test'], 'b.test'),
      noHost('a.test, c.test', 'b.test'),
    ],
    'no fix for two hosts of the Gateway': [
      forHosts(['a.test'], 'b.test', 'c.test'),
      noHost('a.test', 'b.test, c.test'),
    ],
    'no fix for a wildcard': [forHosts(['a.test'], '*.b.test'), noHost('a.test', '*.b.test')],
    'what is not modelled': [
      [gateway(), route({ rules: [RETRIES] })],
      {
        field: 'spec.rules',
        says: 'Not accepted: Kubarium does not model retry. UnsupportedValue',
      },
    ],
    'the status from another controller': [
      [real(), gateway([{}], ISTIO), route({}, REFUSED)],
      REPORTED,
    ],
    'the status if Namespaces may not be read': [
      [real('Namespace'), gateway(), route({}, REFUSED)],
      REPORTED,
    ],
  },
  ignores: {
    'an accepted route with an outdated status': [gateway(), route({}, REFUSED)],
    'the status of a simulated route without a controller': [
      gateway([{}], ISTIO),
      route({}, REFUSED),
    ],
    'a real route without a status': [real(), gateway([{}], ISTIO), route()],
  },
});

const redirects = (requestRedirect: object, ...matches: object[]) => ({
  filters: [{ type: 'RequestRedirect', requestRedirect }],
  matches,
});
const prefix = (value: string, more: object = {}) => ({
  path: { type: 'PathPrefix', value },
  ...more,
});
const redirecting = (redirect: object, ...matches: object[]) =>
  route({ rules: [redirects(redirect, ...matches)] });
const rival = (match: object, reference: object = {}) =>
  route(
    { parentRefs: [parent(reference)], rules: [{ ...sendsTo({}), matches: [match] }] },
    {},
    'zoo',
  );
const exact = (value: string, more: object = {}) => ({ path: { type: 'Exact', value }, ...more });
const TO_HTTPS = redirects({ scheme: 'https' });
const LOOP = redirecting({ scheme: 'http' });
const loop = (rule: number, listener: string) => ({
  field: `spec.rules[${rule - 1}].filters[0].requestRedirect`,
  says: `Rule ${rule} redirects to itself on the listener ${listener}, causing a redirect loop.`,
});
const ONLY_HTTP = {
  ...loop(1, 'https'),
  fix: 'Redirect only at http: set spec.parentRefs[0].sectionName "http"',
};
const SHARED = { allowedRoutes: { namespaces: { from: 'All' } } };
const UNMODELLED = route({ rules: [RETRIES] }, {}, 'zoo');
const QUERY = { queryParams: [{ name: 'page', value: '1' }] };

describeRule('route-redirect-loop', {
  usual: { object: ROUTE, ...loop(1, 'http') },
  reports: {
    'a redirect to the same scheme': [[gateway(), LOOP]],
    'a redirect to the same port': [[gateway([{ port: 8080 }]), redirecting({ port: 8080 })]],
    'a redirect below a wildcard': [[gateway([{ hostname: '*.test' }]), LOOP]],
    'a prefix that is replaced by itself': [
      [
        gateway(),
        redirecting(
          { path: { type: 'ReplacePrefixMatch', replacePrefixMatch: '/a' } },
          prefix('/a'),
        ),
      ],
    ],
    'the one match that loops': [
      [
        gateway(),
        redirecting(
          { path: { type: 'ReplaceFullPath', replaceFullPath: '/' } },
          prefix('/a'),
          prefix('/'),
        ),
      ],
    ],
    'the HTTPS listener, and keeps the redirect for HTTP': [
      [BOTH, route({ rules: [TO_HTTPS] })],
      ONLY_HTTP,
    ],
    'the attached HTTP listener as the fix': [
      [
        gateway([{}, https(), { name: 'news', hostname: 'news.test' }]),
        route({ hostnames: ['shop.test'], rules: [TO_HTTPS] }),
      ],
      ONLY_HTTP,
    ],
    'no fix without an HTTP listener': [
      [gateway([https()]), route({ rules: [TO_HTTPS] })],
      loop(1, 'https'),
    ],
    'no fix that would detach other rules': [
      [BOTH, route({ rules: [{ matches: [prefix('/a')] }, TO_HTTPS] })],
      loop(2, 'https'),
    ],
    'a loop beside a route for another path': [[gateway(), LOOP, rival(exact('/a'))]],
    'a loop beside a route at another listener': [
      [BOTH, LOOP, rival(exact('/'), { sectionName: 'https' })],
    ],
    'a loop beside a route at another Gateway': [
      [
        BOTH,
        named('inner'),
        LOOP,
        route(
          {
            parentRefs: [parent({ port: 443 }), parent({ name: 'inner' })],
            rules: [{ matches: [exact('/')] }],
          },
          {},
          'zoo',
        ),
      ],
    ],
    'a loop beside a route that the add-on refuses': [[gateway(), LOOP, UNMODELLED]],
    'a loop at another controller': [
      [real(), gateway([SHARED], { ...ISTIO, ...condition('Accepted', 'True') }), LOOP],
    ],
    'a real listener that hidden routes cannot use': [
      [real('HTTPRoute/other'), gateway([{}], condition('Accepted', 'True')), LOOP],
    ],
  },
  ignores: {
    'a redirect to another scheme': [gateway(), route({ rules: [TO_HTTPS] })],
    'a redirect to another host': [gateway(), redirecting({ hostname: 'news.test' })],
    'a redirect that needs a header': [
      gateway(),
      redirecting({}, prefix('/', { headers: [{ name: 'x-old', value: '1' }] })),
    ],
    'a request that an earlier rule takes': [
      gateway(),
      route({ rules: [sendsTo({}), redirects({})] }),
    ],
    'a GET that another route takes': [gateway(), LOOP, rival(exact('/', { method: 'GET' }))],
    'a host that another route takes': [gateway([{ hostname: '*.test' }]), LOOP, rival(exact('/'))],
    'a method and query that another route takes': [
      gateway(),
      redirecting({}, prefix('/a', { method: 'PUT', ...QUERY })),
      rival(exact('/a', { method: 'PUT', ...QUERY })),
    ],
    'a real listener that hidden routes may use': [
      real('HTTPRoute/other'),
      gateway([SHARED], condition('Accepted', 'True')),
      LOOP,
    ],
    'a real listener with a route that is not modelled': [
      real(),
      gateway([{}], condition('Accepted', 'True')),
      LOOP,
      UNMODELLED,
    ],
  },
});

describeRule('route-redirect-closed', {
  usual: {
    object: ROUTE,
    field: 'spec.rules[1].filters[0].requestRedirect.scheme',
    says: 'Rule 2 redirects to HTTPS, but the Gateway has no HTTPS listener.',
    other: 'Gateway/edge',
  },
  reports: { 'a Gateway with only HTTP': [[gateway(), route({ rules: [sendsTo({}), TO_HTTPS] })]] },
  ignores: {
    'a Gateway with HTTPS': [BOTH, route({ rules: [TO_HTTPS] })],
    'a Gateway with TLS': [
      gateway([{}, { ...TCP, protocol: 'TLS' }]),
      route({ rules: [TO_HTTPS] }),
    ],
    'a redirect to http': [gateway(), LOOP],
    'a redirect to another host': [
      gateway(),
      redirecting({ scheme: 'https', hostname: 'news.test' }),
    ],
  },
});

const withRule = (rule: object) => route({ rules: [sendsTo({}), rule] });
const ZERO = { weight: 0 };
const HEADERS = { type: 'RequestHeaderModifier' };

describeRule('route-no-backend', {
  usual: {
    object: ROUTE,
    field: 'spec.rules[1].backendRefs[0].weight',
    says: 'Every backend in rule 2 has weight 0, so all matching requests fail.',
  },
  reports: {
    'a rule without backends': [
      withRule({ filters: [HEADERS] }),
      { field: 'spec.rules[1]', says: 'Rule 2 has no backend, so all matching requests fail.' },
    ],
    'one backend of weight 0': [withRule(sendsTo(ZERO)), { fix: 'Use weight 1: set 1' }],
    'two backends of weight 0 without choosing': [withRule(sendsTo(ZERO, ZERO))],
  },
  ignores: {
    'one weight above 0': withRule(sendsTo(ZERO, { weight: 1 })),
    'a redirect': withRule({ filters: [HEADERS, ...TO_HTTPS.filters] }),
    'an extension': withRule({
      filters: [{ type: 'ExtensionRef', extensionRef: { group: '', kind: 'Reply' } }],
    }),
    'a route without rules': route({ rules: null }),
  },
});

const backends = (...all: object[]) => route({ rules: [sendsTo(...all)] });
const BACKEND = 'spec.rules[0].backendRefs[0]';
const SECOND_NAME = 'spec.rules[0].backendRefs[2].name';
const SIMILAR = 'There is no Service web. Did you mean webs?';
const wrongPort = (offered: string) => ({
  field: `${BACKEND}.port`,
  says: `The route forwards to web:80, but the Service exposes ${offered}.`,
  identity: undefined,
});
const BUCKET = { rules: [sendsTo({ kind: 'Bucket' })] };
const WRONG_KIND = {
  field: BACKEND,
  says: 'The backend web cannot be used. A backend must be a Service, not a Bucket.',
  other: 'Bucket/web',
  identity: undefined,
};
const GRANT = object('ReferenceGrant', 'other/all', {
  spec: {
    from: [{ group: GATEWAY_GROUP, kind: 'HTTPRoute', namespace: 'default' }],
    to: [{ group: '', kind: 'Service' }],
  },
});

describeRule('route-backend-missing', {
  usual: {
    object: ROUTE,
    field: `${BACKEND}.name`,
    says: 'There is no Service web.',
    other: 'Service/web',
    identity: `${ROUTE} Service/web`,
  },
  reports: {
    'a missing Service': [route()],
    'each use of a mistyped name, and fixes only those': [
      [backends({}, { name: 'api' }, {}), service('api'), service('webs')],
      { says: SIMILAR, fix: `Use webs: set "webs", set ${SECOND_NAME} "webs"` },
      {
        says: SIMILAR,
        field: SECOND_NAME,
        fix: `Use webs: set ${BACKEND}.name "webs", set "webs"`,
      },
    ],
    'a similar name in the granted Namespace': [
      [backends({ namespace: 'other' }), GRANT, service('other/webs')],
      {
        says: SIMILAR,
        fix: 'Use webs: set "webs"',
        other: 'Service/other/web',
        identity: `${ROUTE} Service/other/web`,
      },
    ],
    'the only TCP port as a fix': [
      [route(), service('web', [{ protocol: 'UDP' }, { port: 8080 }])],
      { ...wrongPort('only 8080'), fix: 'Use port 8080: set 8080' },
    ],
    'two ports without choosing': [
      [route(), service('web', [{ port: 81 }, { port: 82 }])],
      wrongPort('only 81, 82'),
    ],
    'a Service without ports': [[route(), service('web', [])], wrongPort('no TCP ports')],
    'an unknown kind': [route(BUCKET), WRONG_KIND],
    'an unknown kind that also lacks a grant': [
      backends({ kind: 'Bucket', namespace: 'other' }),
      { ...WRONG_KIND, other: 'Bucket/other/web' },
    ],
    'a kind that a real controller refuses': [
      [
        real(),
        route({ parentRefs: [parent({ name: 'inner' }), parent()] }, refusedRoute('ResolvedRefs')),
        service('web', [{}], { type: 'ExternalName' }),
      ],
      {
        ...WRONG_KIND,
        other: 'Service/web',
        says: 'The backend web cannot be used. not modelled: a backend of the type ExternalName.',
      },
    ],
    'the status if the Namespace may not be read': [
      [
        real('ReferenceGrant/other'),
        route(
          { rules: [sendsTo({ namespace: 'other' })] },
          refusedRoute('ResolvedRefs', 'BackendNotFound'),
        ),
      ],
      {
        field: 'spec.rules',
        says: 'A backend cannot be used: BackendNotFound',
        other: undefined,
        identity: undefined,
      },
    ],
  },
  ignores: {
    'an existing port': [route(), service('web')],
    'a missing grant, which has its own rule': backends({ namespace: 'other' }),
    'a kind that a real controller accepts': [
      real(),
      route(),
      service('web', [{}], { type: 'ExternalName' }),
    ],
  },
});
