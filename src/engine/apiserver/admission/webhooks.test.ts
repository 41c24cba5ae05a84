import { describe, expect, it } from 'vitest';
import type { AdmissionCase } from '../../../tooling/testing/admissionOf.ts';
import { admissionOf, named } from '../../../tooling/testing/admissionOf.ts';
import { isOnLoopback } from '../webhooks/calledWebhooks.ts';

const LABELS = { app: 'operator' };

const { warnings } = admissionOf('AdmissionWebhook', {
  object: {},
  stored: {
    services: [named('shop/operator', { spec: { selector: LABELS } })],
    pods: [named('shop/operator', { kind: 'Pod' }, { labels: LABELS })],
  },
  webhookProgram: () => ({ isSimulated: false, hasCertificate: false }),
});

describe("the host's webhooks", () => {
  it.each([
    ['https://127.0.0.1:8443/check', true],
    ['https://[::1]:8443', true],
    ['https://localhost', true],
    ['http://localhost', false],
    ['https://localhost.example.com/', false],
    ['https://localhost:1@example.com/', false],
    ['https://example.com/https://localhost', false],
    [undefined, false],
  ])('%s is on loopback: %s', (url, expected) => {
    expect(isOnLoopback({ clientConfig: url ? { url } : {} })).toBe(expected);
  });
});

describe('a new configuration of webhooks', () => {
  const kind = 'ValidatingWebhookConfiguration';
  const object = {
    webhooks: [
      { name: 'local', clientConfig: { url: 'https://localhost' } },
      { name: 'service', clientConfig: { service: { namespace: 'shop', name: 'operator' } } },
      { name: 'missing', clientConfig: { service: { namespace: 'shop', name: 'gone' } } },
    ],
  };
  const notCalled = (name: string) => `not modelled: admission webhook ${name} is not called`;

  it.each<AdmissionCase>([
    ['warns of those that are not called', { kind, object }, ['local', 'service'].map(notCalled)],
    [
      'does not warn of those that the host calls',
      { kind, object, host: {} },
      [notCalled('service')],
    ],
    ['does not warn again', { kind, object, old: object }, []],
    ['may be empty', { kind }, []],
    [
      'is not a custom resource with the same field',
      { kind: 'example.com/Repository', object },
      [],
    ],
  ])('%s', (_, request, expected) => expect(warnings(request)).toEqual(expected));
});
