import { describe, expect, it } from 'vitest';
import type { AdmissionCase } from '../../../tooling/testing/admissionOf.ts';
import { admissionOf, named, UNCHANGED } from '../../../tooling/testing/admissionOf.ts';

describe('[AS23] DefaultIngressClass', () => {
  const marked = (name: string, year: number, mark = 'true') =>
    named(
      name,
      {},
      {
        creationTimestamp: `${year}-01-01T00:00:00Z`,
        annotations: { 'ingressclass.kubernetes.io/is-default-class': mark },
      },
    );
  const { outcome } = admissionOf('DefaultIngressClass', {
    kind: 'Ingress',
    stored: {
      ingressclasses: [
        marked('a', 2024),
        marked('b', 2025),
        marked('c', 2025),
        marked('d', 2023),
        marked('e', 2026, 'false'),
      ],
    },
  });

  it.each<AdmissionCase>([
    [
      'takes the first of the newest defaults',
      { object: { spec: { rules: [] } } },
      { spec: { rules: [], ingressClassName: 'b' } },
    ],
    ['keeps a class', { object: { spec: { ingressClassName: 'e' } } }, UNCHANGED],
    [
      'respects the older annotation',
      { object: { metadata: { annotations: { 'kubernetes.io/ingress.class': '' } } } },
      UNCHANGED,
    ],
    ['needs a default', { object: {}, stored: { ingressclasses: [named('a')] } }, UNCHANGED],
    ['leaves updates', { object: {}, old: {} }, UNCHANGED],
  ])('%s', (_, request, expected) => expect(outcome(request)).toEqual(expected));
});

describe("ingress-nginx's webhook", () => {
  const WEBHOOK = 'validate.nginx.ingress.kubernetes.io';
  const PREFIX = 'nginx.ingress.kubernetes.io/';
  const configurations = (...names: readonly string[]) => ({
    validatingwebhookconfigurations: [
      named('empty'),
      named('hooks', { webhooks: names.map((name) => ({ name })) }),
    ],
  });
  const { outcome, warnings } = admissionOf('IngressNginx', {
    kind: 'Ingress',
    isOlder: () => true,
    stored: {
      ...configurations('other.example.com', WEBHOOK),
      ingressclasses: [
        named('nginx', { spec: { controller: 'k8s.io/ingress-nginx' } }),
        named('traefik', { spec: { controller: 'traefik.io/ingress-controller' } }),
      ],
    },
  });
  const backend = { service: { name: 'web' } };
  function ingress(
    name: string,
    paths: readonly (string | object)[],
    { host = '', ingressClassName = 'nginx', metadata = {} } = {},
  ) {
    const http = {
      paths: paths.map((path) =>
        typeof path === 'string' ? { path, pathType: 'Prefix', backend } : path,
      ),
    };
    return named(
      name,
      { spec: { ingressClassName, rules: [{ host: 'idle.example.com' }, { host, http }] } },
      metadata,
    );
  }
  const annotated = (name: string) => ({
    metadata: { annotations: { team: 'a', [PREFIX + name]: 'true' } },
  });
  const denied = (why: string) => `400 admission webhook "${WEBHOOK}" denied the request: ${why}`;
  const object = ingress('web', ['/a(.*)', '/fine', 'b/']);
  const beside = (other: object, own = ingress('web', ['/new', '/'])) => ({
    object: own,
    stored: { ingresses: [other] },
  });
  const first = ingress('blog/web', ['/old', '']);
  const HOST = { host: 'example.com' };

  it.each<AdmissionCase>([
    ['admits plain paths', { object: ingress('web', ['/', '/a-b_c/v1.2']) }, UNCHANGED],
    [
      'refuses other paths',
      { object },
      denied(
        'ingress contains invalid paths: path /a(.*) cannot be used with pathType Prefix\npath b/ cannot be used with pathType Prefix',
      ),
    ],
    [
      'admits them as ImplementationSpecific',
      { object: ingress('web', [{ path: '/a(.*)', pathType: 'ImplementationSpecific' }]) },
      UNCHANGED,
    ],
    [
      'admits an Ingress without rules',
      { object: { spec: { ingressClassName: 'nginx' } } },
      UNCHANGED,
    ],
    [
      'refuses snippets',
      { object: ingress('web', [], annotated('server-snippet')) },
      denied(
        `${PREFIX}server-snippet annotation cannot be used. Snippet directives are disabled by the Ingress administrator`,
      ),
    ],
    [
      'refuses a path that is taken',
      beside(first),
      denied('host "_" and path "/" is already defined in ingress blog/web'),
    ],
    [
      'refuses it on a named host',
      beside(ingress('shop/old', ['/'], HOST), ingress('web', ['/'], HOST)),
      denied('host "example.com" and path "/" is already defined in ingress shop/old'),
    ],
    ['admits it on another host', beside(ingress('blog/web', ['/'], HOST)), UNCHANGED],
    ['admits it for the same Ingress', beside(ingress('shop/web', ['/'])), UNCHANGED],
    [
      'admits it for a canary',
      beside(first, ingress('web', ['/'], annotated('canary'))),
      UNCHANGED,
    ],
    [
      'admits it beside a canary',
      beside(ingress('blog/web', ['/'], annotated('canary'))),
      UNCHANGED,
    ],
    [
      'admits it beside another controller',
      beside(ingress('blog/web', ['/'], { ingressClassName: 'traefik' })),
      UNCHANGED,
    ],
    [
      'admits it without a Service',
      beside(first, ingress('web', [{ path: '/', backend: { resource: {} } }])),
      UNCHANGED,
    ],
    [
      "leaves another controller's Ingress",
      { object: ingress('web', ['/('], { ingressClassName: 'traefik' }) },
      UNCHANGED,
    ],
    [
      'leaves one that is being deleted',
      {
        object: ingress('web', ['/('], { metadata: { deletionTimestamp: '2026-01-01T00:00:00Z' } }),
      },
      UNCHANGED,
    ],
    ['leaves deletions', { old: object }, UNCHANGED],
    ['leaves the status', { object, old: object, subresource: 'status' }, UNCHANGED],
    ['leaves a newer configuration to the controller', { object, isOlder: () => false }, UNCHANGED],
    ['needs its configuration', { object, stored: configurations('other.example.com') }, UNCHANGED],
    [
      'needs the plugin for webhooks',
      { object, settings: { disabledPlugins: ['ValidatingAdmissionWebhook'] } },
      UNCHANGED,
    ],
  ])('%s', (_, request, expected) => expect(outcome(request)).toEqual(expected));

  const cors = annotated('enable-cors');
  it.each<AdmissionCase>([
    [
      'warns of an annotation without effect',
      { object: cors },
      [`not modelled: the annotation ${PREFIX}enable-cors; it has no effect`],
    ],
    ['warns only once', { object: cors, old: cors }, []],
    ['does not warn with the status', { object: cors, old: {}, subresource: 'status' }, []],
    ['does not warn of a modelled one', { object: annotated('use-regex') }, []],
  ])('%s', (_, request, expected) => expect(warnings(request)).toEqual(expected));
});
