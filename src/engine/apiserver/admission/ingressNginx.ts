import type { MutatingWebhookConfiguration } from '../../api/admissionregistration/webhookFields.ts';
import type { Ingress } from '../../api/networking/ingress/fields.ts';
import type { IngressClass } from '../../api/networking/ingressclass/fields.ts';
import {
  classNameOf,
  ignoredSettings,
  NGINX_CONTROLLER,
  NGINX_WEBHOOK,
} from '../../api/networking/ingress/nginxAnnotations.ts';
import { nginxError } from '../../api/networking/ingress/nginxChecks.ts';
import { badRequest } from '../status.ts';
import type { Environment } from '../Task.ts';
import type { AdmissionPlugin } from './Admission.ts';
import { isDisabled, Refusal } from './Admission.ts';

function isConfigured(env: Environment): boolean {
  const all: readonly MutatingWebhookConfiguration[] = env.list(
    'validatingwebhookconfigurations',
    '',
  );
  return all.some(
    ({ metadata, webhooks }) =>
      env.isOlder?.(metadata?.uid) && webhooks?.some(({ name }) => name === NGINX_WEBHOOK),
  );
}

function isServed(ingress: Ingress, env: Environment): boolean {
  const own: IngressClass | undefined = env.get('ingressclasses', '', classNameOf(ingress) ?? '');
  return own?.spec?.controller === NGINX_CONTROLLER;
}

/**
 * Warns of the annotations that have no effect here. For a configuration of 1.4 or earlier, it also
 * runs the checks of ingress-nginx's webhook in place of a call.
 */
export const ingressNginx: AdmissionPlugin = {
  name: 'IngressNginx',
  kinds: ['Ingress'],
  validate({ object, subresource, namespace }, env) {
    if (!object || subresource) return undefined;
    if (isDisabled('ValidatingAdmissionWebhook', env) || !isConfigured(env)) return undefined;
    const ingress: Ingress = { ...object, metadata: { ...object.metadata, namespace } };
    if (!isServed(ingress, env)) return undefined;
    const served = env.list('ingresses', '').filter((other) => isServed(other, env));
    const error = nginxError(ingress, served);
    if (error === undefined) return undefined;
    return new Refusal(
      badRequest(`admission webhook "${NGINX_WEBHOOK}" denied the request: ${error}`),
    );
  },
  warnings({ object, old, subresource }) {
    if (!object || subresource) return [];
    const known = ignoredSettings(old ?? {});
    return ignoredSettings(object)
      .filter((key) => !known.includes(key))
      .map((key) => `not modelled: the annotation ${key}; it has no effect`);
  },
};
