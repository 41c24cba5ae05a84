import type { BrokenApp } from './BrokenApp.ts';
import { plus } from './smallApp.ts';

/** Returns the `webhooks` of a configuration that sends new objects of a resource to the Service `hook`. */
export const webhookFor = (resource: string, more = ''): string => `webhooks:
  - name: label.example.com
    admissionReviewVersions: [v1]
    sideEffects: None
    clientConfig:
      service: { namespace: default, name: hook, path: /add-label }
    rules:
      - { operations: [CREATE], apiGroups: [''], apiVersions: [v1], resources: [${resource}] }
    ${more}`;

/** The cases of webhooks. */
export const WEBHOOK_APPS: readonly BrokenApp[] = [
  {
    id: 'webhook-fails',
    variant: 'without its Service',
    object: 'ValidatingWebhookConfiguration/label',
    sentence:
      'The API server cannot call the webhook label.example.com, so it rejects the matching requests. The ValidatingWebhookConfiguration label refers to the Service default/hook, which does not exist.',
    does: 'type',
    manifest: plus({
      'admissionregistration.k8s.io/v1 ValidatingWebhookConfiguration label': webhookFor('secrets'),
    }),
    seconds: 5,
  },
];
