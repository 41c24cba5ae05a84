import type {
  MutatingWebhook,
  MutatingWebhookConfiguration,
} from '../../api/admissionregistration/webhookFields.ts';
import type { Service } from '../../api/core/service/fields.ts';
import { hasLabels } from '../../api/helpers/labelSelector.ts';
import { templateOf, WORKLOAD_RESOURCES } from '../../api/helpers/podTemplate.ts';
import type { Environment, WebhookProgram } from '../Task.ts';

/** Whether `kubarium serve` calls a webhook with a URL: only those on loopback. */
export function isOnLoopback(hook: MutatingWebhook): boolean {
  return /^https:\/\/(127\.0\.0\.1|\[::1\]|localhost)(:\d+)?(\/|$)/.test(
    hook.clientConfig?.url ?? '',
  );
}

/** Returns the Service that a webhook names, if it exists. */
export function serviceOf(hook: MutatingWebhook, env: Environment): Service | undefined {
  const { namespace = '', name = '' } = hook.clientConfig?.service ?? {};
  return env.get('services', namespace, name);
}

/** Returns the program that answers reviews in a Pod or template that a Service selects, ready or not. */
export function programBehind(
  { metadata, spec }: Service,
  env: Environment,
): WebhookProgram | undefined {
  const selector = spec?.selector ?? {};
  if (Object.keys(selector).length === 0) return undefined;
  for (const resource of [...WORKLOAD_RESOURCES.values(), 'pods'])
    for (const workload of env.list(resource, metadata?.namespace ?? '')) {
      const template = templateOf(workload);
      if (!hasLabels(selector, template?.metadata?.labels)) continue;
      const program = template?.spec?.containers?.map((c) => env.webhookProgram?.(c)).find(Boolean);
      if (program) return program;
    }
  return undefined;
}

/**
 * Returns whether a webhook is called. The programs of published operators do not run here, so a
 * call to one would refuse every request. A missing Service fails whatever the program was.
 */
export function isCalled(
  hook: MutatingWebhook,
  { metadata }: MutatingWebhookConfiguration,
  env: Environment,
): boolean {
  if (!hook.clientConfig?.service) return env.host !== undefined && isOnLoopback(hook);
  if (env.isOlder?.(metadata?.uid)) return false;
  const service = serviceOf(hook, env);
  return !service || programBehind(service, env) !== undefined;
}
