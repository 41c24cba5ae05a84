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

describe("ingress-nginx's annotations", () => {
  const PREFIX = 'nginx.ingress.kubernetes.io/';
  const { warnings } = admissionOf('IngressNginx', { kind: 'Ingress' });
  const annotated = (name: string) => ({
    metadata: { annotations: { team: 'a', [PREFIX + name]: 'true' } },
  });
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
