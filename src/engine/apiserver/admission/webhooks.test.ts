import { describe, expect, it } from 'vitest';
import type { AdmissionCase, AdmissionRequest } from '../../../testing/admissionOf.ts';
import { admissionOf, UNCHANGED } from '../../../testing/admissionOf.ts';
import type { WebhookResult } from '../HostServices.ts';
import { badRequest } from '../status.ts';
import { isOnLoopback } from './webhooks.ts';

const { outcome, warnings } = admissionOf('AdmissionWebhook', { object: {} });

describe("the host's webhooks", () => {
  const answering = (phase: string, result: WebhookResult): AdmissionRequest => ({
    host: { webhooks: (asked, { object }) => (asked === phase ? result : { object }) },
  });
  const changed = { object: { metadata: { name: 'changed' } } };
  const without = (plugin: string) => ({ settings: { disabledPlugins: [plugin] } });

  it.each<AdmissionCase>([
    ['are absent in the browser', {}, UNCHANGED],
    ['change an object', answering('mutating', changed), changed.object],
    ['do not change it while validating', answering('validating', changed), UNCHANGED],
    ['refuse while mutating', answering('mutating', badRequest('no')), '400 no'],
    ['refuse while validating', answering('validating', badRequest('no')), '400 no'],
    [
      'do not mutate without the plugin',
      { ...answering('mutating', changed), ...without('MutatingAdmissionWebhook') },
      UNCHANGED,
    ],
    [
      'do not validate without the plugin',
      { ...answering('validating', badRequest('no')), ...without('ValidatingAdmissionWebhook') },
      UNCHANGED,
    ],
  ])('%s', (_, request, expected) => expect(outcome(request)).toEqual(expected));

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
      { name: 'service' },
      { name: 'validate.nginx.ingress.kubernetes.io' },
    ],
  };
  const notCalled = (name: string) => `not modelled: admission webhook ${name} is not called`;

  it.each<AdmissionCase>([
    [
      'warns of all but that of ingress-nginx',
      { kind, object },
      ['local', 'service'].map(notCalled),
    ],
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
