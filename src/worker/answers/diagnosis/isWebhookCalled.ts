import type {
  MutatingWebhook,
  MutatingWebhookConfiguration,
} from '../../../engine/api/admissionregistration/webhookFields.ts';
import type { Evidence } from './Evidence.ts';

/** Returns whether a simulated API server calls a webhook, instead of warning that it cannot. */
export function isWebhookCalled(
  evidence: Evidence,
  hook: MutatingWebhook,
  configuration: MutatingWebhookConfiguration,
): boolean {
  const { service, url } = hook.clientConfig ?? {};
  const target = url ?? `${service?.namespace}/${service?.name}`;
  const question = `calls ${configuration.metadata?.uid} ${target}`;
  return evidence.ask(question, (deciders) => deciders.callsWebhook(hook)) === true;
}
