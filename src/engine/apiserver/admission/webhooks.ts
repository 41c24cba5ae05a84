import type {
  MutatingWebhook,
  MutatingWebhookConfiguration,
} from '../../api/admissionregistration/webhookFields.ts';
import type { Environment } from '../Task.ts';
import { isCalled } from '../webhooks/calledWebhooks.ts';
import {
  consultMutating,
  consultValidating,
  matched,
  registeredFor,
} from '../webhooks/consultWebhooks.ts';
import type { Phase } from '../webhooks/WebhookCall.ts';
import type { AdmissionPlugin } from './Admission.ts';
import { Refusal } from './Admission.ts';
import type { Attributes } from './Attributes.ts';

const NONE: readonly string[] = [];

function notCalled({ name }: MutatingWebhook): string {
  return `not modelled: admission webhook ${name} is not called`;
}

function passedBy(phase: Phase, a: Attributes, env: Environment): readonly string[] {
  const all = registeredFor(phase, a, env);
  if (all.length === 0) return NONE;
  return all
    .filter(({ hook }) => matched(hook, a, env) && !isCalled(hook, env))
    .map(({ hook }) => notCalled(hook));
}

/** Asks the admission webhooks. Warns of those that are not called: when they are registered, and at each request for them. */
export const webhooks: AdmissionPlugin = {
  name: 'AdmissionWebhook',
  takesNotes: true,
  admit(a, env, readmit) {
    const result = consultMutating(a, env, readmit);
    return 'code' in result ? new Refusal(result) : result.object;
  },
  validate(a, env) {
    const refusal = consultValidating(a, env);
    return refusal && new Refusal(refusal);
  },
  warnings(a, env) {
    if (a.old || a.kind.group !== 'admissionregistration.k8s.io') {
      const mutating = passedBy('mutating', a, env);
      const validating = passedBy('validating', a, env);
      return mutating.length === 0 ? validating : [...new Set([...mutating, ...validating])];
    }
    const configuration = a.object as MutatingWebhookConfiguration;
    return (configuration.webhooks ?? []).filter((hook) => !isCalled(hook, env)).map(notCalled);
  },
};
