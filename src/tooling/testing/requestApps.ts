import type { BrokenApp } from './BrokenApp.ts';
import { behindGateway } from './gatewayApps.ts';
import { edited, ingressTo, plus, withPolicy } from './smallApp.ts';

/** Returns a manifest whose Ingress has a `rewrite-target`. */
export const rewriting = (target: string, manifest: string): string =>
  edited(
    '{ name: shop }',
    `{ name: shop, annotations: { nginx.ingress.kubernetes.io/rewrite-target: ${target} } }`,
    manifest,
  );

/** Applications whose Pods are all ready, and whose requests fail. */
export const REQUEST_APPS: readonly BrokenApp[] = [
  {
    id: 'policy-drops-proxy',
    addon: 'ingress',
    object: 'NetworkPolicy/default/fence',
    sentence:
      'Requests from the Ingress shop to web are dropped: the policy fence does not allow port 80.',
    does: 'line',
    manifest: withPolicy(
      '{ podSelector: { matchLabels: { app: web } }, ingress: [{ ports: [{ port: 81 }] }] }',
      ingressTo('web'),
    ),
    seconds: 10,
  },
  {
    id: 'endpoint-refuses',
    object: 'Service/default/web',
    sentence:
      'The Service also selects cache, which does not listen on port 80. Connections to 1 of 3 endpoints are refused.',
    does: 'edit',
    manifest: edited(
      '{ name: cache }',
      '{ name: cache, labels: { app: web } }',
      plus(
        { 'v1 Pod cache': 'spec: { containers: [{ name: redis, image: redis:7.4 }] }' },
        edited(' labels: { app: web }', ' labels: { app: web, tier: front }'),
      ),
    ),
    seconds: 12,
  },
  {
    id: 'service-protocol-wrong',
    object: 'Service/default/web',
    sentence: 'The Service forwards only UDP, but web listens on TCP port 80.',
    does: 'edit',
    manifest: edited('targetPort: 80', 'targetPort: 80\n      protocol: UDP'),
    seconds: 10,
  },
  {
    id: 'request-fails',
    addon: 'ingress',
    object: 'Ingress/default/shop',
    sentence:
      'nginx returns 404 for /shop: /usr/share/nginx/html/shop does not exist. The path reaches the backend unchanged.',
    does: 'line',
    manifest: ingressTo('web', 80, '/shop'),
    seconds: 10,
  },
  {
    id: 'ingress-rewrites-path',
    addon: 'ingress',
    request: 'shop.test/shop/a.css',
    object: 'Ingress/default/shop',
    sentence:
      'rewrite-target turns every path of the rule into /, including /shop/a.css. Capture the rest of the path with (/|$)(.*) and use /$2, or remove the annotation.',
    does: 'line',
    manifest: rewriting('/', ingressTo('web', 80, '/shop')),
    seconds: 5,
  },
  {
    id: 'gateway-no-route',
    addon: 'gateway',
    kubectl: 'exec deploy/web -- curl -s -H Host:shops.test edge-kubarium',
    object: 'HTTPRoute/default/shop',
    sentence: 'No route matches / on shops.test, so the Gateway returns 404.',
    does: 'line',
    manifest: behindGateway({}),
    seconds: 5,
  },
  {
    id: 'request-too-large',
    kubectl: 'exec deploy/web -- curl -s -d 123456789 localhost/api/',
    object: 'ConfigMap/default/settings',
    sentence:
      'nginx returns 413 for /api/: the body has 9 bytes, but client_max_body_size allows 8.',
    does: 'line',
    manifest: edited('listen 80;', 'listen 80; client_max_body_size 8;'),
    seconds: 5,
  },
];
