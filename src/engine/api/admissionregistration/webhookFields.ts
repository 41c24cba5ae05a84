import type { TypeOf } from '../fields/Field.ts';
import { bytes, int32, list, obj, oneOf, str, struct } from '../fields/Field.ts';
import { MATCH_CONDITION } from './validatingadmissionpolicy/fields.ts';
import { LABEL_SELECTOR, kindStruct } from '../meta/ObjectMeta.ts';

const SERVICE_REFERENCE = struct('v1.ServiceReference', {
  namespace: str({ required: true }),
  name: str({ required: true }),
  path: str({ pointer: true }),
  port: int32({ pointer: true }),
});

const WEBHOOK_CLIENT_CONFIG = struct('v1.WebhookClientConfig', {
  url: str({ pointer: true }),
  service: obj(() => SERVICE_REFERENCE, { pointer: true }),
  caBundle: bytes(),
});

const RULE_WITH_OPERATIONS = struct('v1.RuleWithOperations', {
  operations: list(str()),
  apiGroups: list(str()),
  apiVersions: list(str()),
  resources: list(str()),
  scope: str({ pointer: true }),
});

const WEBHOOK_FIELDS = {
  name: str({ required: true }),
  clientConfig: obj(() => WEBHOOK_CLIENT_CONFIG, { required: true }),
  rules: list(obj(() => RULE_WITH_OPERATIONS)),
  failurePolicy: oneOf(['Fail', 'Ignore'], { pointer: true }),
  matchPolicy: oneOf(['Equivalent', 'Exact'], { pointer: true }),
  namespaceSelector: obj(() => LABEL_SELECTOR, { pointer: true }),
  objectSelector: obj(() => LABEL_SELECTOR, { pointer: true }),
  sideEffects: str({ pointer: true }),
  timeoutSeconds: int32({ pointer: true }),
  admissionReviewVersions: list(str(), { required: true }),
};

const MUTATING_WEBHOOK = struct('v1.MutatingWebhook', {
  ...WEBHOOK_FIELDS,
  reinvocationPolicy: str({ pointer: true }),
  matchConditions: list(
    obj(() => MATCH_CONDITION),
    { mergeKey: 'name' },
  ),
});

/** A decoded MutatingWebhook. */
export type MutatingWebhook = TypeOf<typeof MUTATING_WEBHOOK>;

/** Models: admissionregistration/v1 MutatingWebhookConfiguration */
export const MUTATING_WEBHOOK_CONFIGURATION_FIELDS = kindStruct('v1.MutatingWebhookConfiguration', {
  webhooks: list(
    obj(() => MUTATING_WEBHOOK),
    { mergeKey: 'name' },
  ),
});

/** A decoded MutatingWebhookConfiguration. */
export type MutatingWebhookConfiguration = TypeOf<typeof MUTATING_WEBHOOK_CONFIGURATION_FIELDS>;

const VALIDATING_WEBHOOK = struct('v1.ValidatingWebhook', {
  ...WEBHOOK_FIELDS,
  matchConditions: list(
    obj(() => MATCH_CONDITION),
    { mergeKey: 'name' },
  ),
});

/** Models: admissionregistration/v1 ValidatingWebhookConfiguration */
export const VALIDATING_WEBHOOK_CONFIGURATION_FIELDS = kindStruct(
  'v1.ValidatingWebhookConfiguration',
  {
    webhooks: list(
      obj(() => VALIDATING_WEBHOOK),
      { mergeKey: 'name' },
    ),
  },
);

/** A decoded ValidatingWebhookConfiguration. */
export type ValidatingWebhookConfiguration = TypeOf<typeof VALIDATING_WEBHOOK_CONFIGURATION_FIELDS>;
