import { NGINX_CONTROLLER } from '../../../../engine/api/networking/ingress/nginxAnnotations.ts';
import { describeRule } from '../../../../tooling/testing/diagnosis/describeRule.ts';
import { aged, object, real, service } from '../../../../tooling/testing/diagnosis/objects.ts';
import { workload } from '../../../../tooling/testing/diagnosis/workloads.ts';

const ingress = (spec: object, patch: object = {}, name = 'shop') =>
  object('Ingress', name, { spec }, patch);
const ingressClass = (name: string, controller = `example.com/${name}`) =>
  object('IngressClass', name, { spec: { controller } });
const controller = (...args: string[]) => [
  ingressClass('nginx', NGINX_CONTROLLER),
  workload({
    name: 'other/nginx',
    container: { image: 'registry.k8s.io/ingress-nginx/controller', args },
    others: [{ name: 'logs' }],
  }),
];
const installed = (name: string, image = `${name}:3`) => [
  ingressClass(name),
  object('Namespace', 'edge'),
  workload({ name: `edge/${name}`, container: { image } }),
];
const backend = (name: string, port: object = { number: 80 }) => ({ service: { name, port } });
const rule = (host: string | undefined, to = backend('web')) => ({
  host,
  http: { paths: [{ path: '/shop', pathType: 'Prefix', backend: to }] },
});

const NGINX = { ingressClassName: 'nginx' };
const annotated = (seconds: number) =>
  ingress(
    {},
    {
      metadata: {
        ...aged(seconds).metadata,
        annotations: { 'kubernetes.io/ingress.class': 'nginx' },
      },
    },
  );
const NO_CLASS = {
  says: 'No Ingress controller is available, so these rules have no effect.',
  identity: '',
};
const USE_NGINX = {
  says: 'No Ingress controller handles an Ingress without a class.',
  identity: undefined,
  fix: 'Use nginx: set "nginx"',
};

describeRule('ingress-no-controller', {
  usual: {
    object: 'Ingress/shop',
    field: 'spec.ingressClassName',
    says: 'No Ingress controller handles the class nginx.',
    fix: 'Install one: install ingress',
    identity: 'nginx',
  },
  reports: {
    'the class of the add-on': [ingress(NGINX, aged(0))],
    'a class whose controller is gone': [[ingress(NGINX), ingressClass('nginx', NGINX_CONTROLLER)]],
    'the absent controller of a class': [
      [ingress({ ingressClassName: 'alb' }), installed('alb', 'example.com/shop')],
      {
        says: 'No Ingress controller handles the class alb. Its controller, example.com/alb, is not installed in this cluster.',
        identity: 'alb',
        fix: undefined,
      },
    ],
    'no class': [ingress({}), NO_CLASS],
    'a class that the add-on would not serve': [
      ingress({ ingressClassName: 'traefik' }),
      {
        says: 'No Ingress controller handles the class traefik.',
        identity: 'traefik',
        fix: undefined,
      },
    ],
    'no class, and offers the only one': [[ingress({}), controller('--v=2')], USE_NGINX],
    'no class when that option is off': [
      [ingress({}), controller('--watch-ingress-without-class=false')],
      USE_NGINX,
    ],
    'a wrong class without choosing between two': [
      [ingress(NGINX), installed('kong'), installed('traefik')],
      { identity: undefined, fix: undefined },
    ],
    'a simulated Ingress with an annotation at once': [
      annotated(0),
      { field: 'metadata.annotations.kubernetes.io/ingress.class' },
    ],
    'a real Ingress with a class at once': [
      [real(), ingress(NGINX, aged(0)), ingressClass('kong')],
      { identity: undefined, fix: 'Use kong: set "kong"' },
    ],
    'a real Ingress that only ingress-nginx could take at once': [
      [real(), ingress({}, aged(0)), controller()],
      USE_NGINX,
    ],
    'a real Ingress with an annotation after 300 s': [
      [real(), annotated(300)],
      { field: 'metadata.annotations.kubernetes.io/ingress.class' },
    ],
  },
  ignores: {
    'another controller that is installed': [
      ingress({ ingressClassName: 'alb' }),
      installed('alb', 'public.ecr.aws/eks/aws-load-balancer-controller:v2.8.1'),
      ingressClass('alb', 'ingress.k8s.aws/alb'),
    ],
    'a served class': [ingress(NGINX), controller()],
    'no class when the controller takes those': [
      ingress({}),
      controller('--v=2', '--watch-ingress-without-class'),
    ],
    'no class when that option is true': [
      ingress({}),
      controller('--watch-ingress-without-class=true'),
    ],
    'a real Ingress with an address': [
      real(),
      ingress(NGINX, { status: { loadBalancer: { ingress: [{ ip: '192.0.2.1' }] } } }),
    ],
    'a real Ingress with an annotation for 299 s': [real(), annotated(299)],
    'a new real Ingress that another controller may take': [
      real(),
      ingress({}, aged(299)),
      controller(),
      ingressClass('kong'),
    ],
  },
});

const requested = (host: string, path: string) => [
  controller(),
  { unrouted: { host, path, from: '' } },
];
const SHOP = ingress({ rules: [rule('shop.test'), rule('www.shop.test')] });
const NEWS = ingress({ rules: [rule('news.test')] }, {}, 'other/news');

describeRule('ingress-no-rule', {
  usual: {
    object: 'Ingress/shop',
    field: 'spec.rules',
    says: 'No rule matches /cart, so the controller returns 404.',
    fix: 'Go to the rules: line',
    tone: 'amber',
    identity: '',
  },
  reports: {
    'a path, only at the Ingress of its host': [
      [SHOP, NEWS, requested('shop.test', '/cart')],
      { korean: '/cart에 맞는' },
    ],
    'a path below a wildcard': [
      [ingress({ rules: [rule('*.test')] }), requested('shop.test', '/cart')],
    ],
    'a path at a rule for all hosts': [
      [ingress({ rules: [rule(undefined)] }), requested('shop.test', '/cart')],
    ],
    'an unknown host': [
      [SHOP, requested('shp.test', '/shop')],
      {
        says: 'No rule matches the host shp.test, so the controller returns 404.',
        korean: '호스트 shp.test',
      },
    ],
  },
  ignores: {
    'an Ingress without a failed request': [SHOP, controller()],
    'a request whose controller is gone': [
      SHOP,
      { unrouted: { host: 'shp.test', path: '/', from: '' } },
    ],
    'a request that has a rule by now': [SHOP, requested('shop.test', '/shop')],
    'a request with a rule in another Namespace': [SHOP, NEWS, requested('news.test', '/shop')],
  },
});

const BACKEND = 'spec.rules[0].http.paths[0].backend.service';
const TO_WEB = ingress({ rules: [rule('shop.test')] });
const SIMILAR = {
  says: 'There is no Service web. Did you mean webs?',
  fix: 'Use webs: set "webs"',
};

describeRule('ingress-service-missing', {
  usual: {
    object: 'Ingress/shop',
    field: `${BACKEND}.name`,
    says: 'There is no Service web.',
    other: 'Service/web',
    identity: 'Ingress/shop Service/web',
  },
  reports: {
    'a missing Service': [[TO_WEB, service('api'), service('db')]],
    'the only Service': [
      [TO_WEB, service('api')],
      {
        says: 'There is no Service web. Your only Service here is api.',
        fix: 'Use api: set "api"',
      },
    ],
    'no Service that lacks the port': [[TO_WEB, service('db', [{ port: 5432, targetPort: 5432 }])]],
    'no Service that another path uses': [
      [ingress({ rules: [rule('shop.test'), rule('api.test', backend('api'))] }), service('api')],
    ],
    'a similar name before another Namespace': [
      [TO_WEB, service('webs'), service('other/web')],
      SIMILAR,
    ],
    'a Service in another Namespace': [
      [TO_WEB, service('other/web')],
      { says: 'There is no Service web in default. This Ingress cannot use the Service in other.' },
    ],
    'no Namespace if two have the name': [[TO_WEB, service('other/web'), service('third/web')]],
    'each use, and fixes all of them': [
      [
        ingress({
          rules: [rule('shop.test'), rule('api.test', backend('api'))],
          defaultBackend: backend('web'),
        }),
        service('webs'),
        service('api'),
      ],
      { ...SIMILAR, fix: 'Use webs: set "webs", set spec.defaultBackend.service.name "webs"' },
      {
        ...SIMILAR,
        field: 'spec.defaultBackend.service.name',
        fix: `Use webs: set ${BACKEND}.name "webs", set "webs"`,
      },
    ],
  },
  ignores: {
    'an existing Service': [TO_WEB, service('web')],
    'Services that may not be read': [TO_WEB, real('Service')],
  },
});

const toPort = (port: object) => ingress({ rules: [rule('shop.test', backend('web', port))] });
const WEB = service('web', [{ name: 'http', port: 8080, targetPort: 3000 }]);

describeRule('ingress-port-missing', {
  usual: {
    object: 'Ingress/shop',
    field: `${BACKEND}.port`,
    says: 'The Ingress forwards to web:80, but the Service exposes only 8080.',
    fix: 'Use port 8080: set {"number":8080}',
    other: 'Service/web',
  },
  reports: {
    'a wrong number': [[TO_WEB, WEB]],
    'a wrong name': [
      [toPort({ name: 'www' }), WEB],
      { says: 'The Ingress forwards to web:www, but the Service exposes only 8080.' },
    ],
    'two ports without choosing': [
      [toPort({ number: 81 }), service('web', [{}, { port: 443 }])],
      {
        says: 'The Ingress forwards to web:81, but the Service exposes only 80, 443.',
        fix: undefined,
      },
    ],
  },
  ignores: {
    'one of several ports': [toPort({ number: 443 }), service('web', [{}, { port: 443 }])],
    'the name of a port': [toPort({ name: 'http' }), WEB],
    'the number of the target port': [toPort({ number: 3000 }), WEB],
    'a missing Service': TO_WEB,
    'an ExternalName': [toPort({ number: 81 }), service('web', [{}], { type: 'ExternalName' })],
  },
});
