import type { Kind } from '../Kind.ts';
import { checkMatch, checkRule, withScope } from './matchResources.ts';
import { checkConditions } from './validatingadmissionpolicy/validate.ts';
import type { FieldError } from '../meta/FieldError.ts';
import { duplicate, invalid, required } from '../meta/FieldError.ts';
import { checkOneOf } from '../meta/checks.ts';
import { equalJson } from '../../go/json/jsonValue.ts';
import { dns1123Subdomain, portNumber } from '../meta/names.ts';
import { mapField, mapList, setPointers } from '../meta/setDefaults.ts';
import { withGeneration } from '../meta/specStrategy.ts';
import type { MutatingWebhook, MutatingWebhookConfiguration } from './webhookFields.ts';

type Configuration = MutatingWebhookConfiguration;

const DEFAULTS = {
  failurePolicy: 'Fail',
  matchPolicy: 'Equivalent',
  namespaceSelector: {},
  objectSelector: {},
  timeoutSeconds: 10,
} as const;

function defaultWebhook(given: MutatingWebhook): MutatingWebhook {
  const hook = mapList(setPointers(given, DEFAULTS), 'rules', withScope);
  return mapField(hook, 'clientConfig', (c) =>
    mapField(c, 'service', (s) => setPointers(s, { port: 443 })),
  );
}

/** Returns the mistakes in the path of a Service's webhook. Models: apiserver pkg/util/webhook ValidateWebhookService */
function pathMistakes(path = ''): readonly string[] {
  if (path === '' || path === '/') return [];
  const segments = path.slice(1).replace(/\/$/, '').split('/');
  const mistakes = segments.flatMap((segment, i) =>
    segment === ''
      ? [`segment[${i}] may not be empty`]
      : dns1123Subdomain(segment).map((mistake) => `segment[${i}]: ${mistake}`),
  );
  return path.startsWith('/') ? mistakes : ["must start with a '/'", ...mistakes];
}

function checkClient({ clientConfig }: MutatingWebhook, path: string, out: FieldError[]): void {
  const { url, service } = clientConfig ?? {};
  if ((url === undefined) === (service === undefined)) {
    out.push(required(path, 'exactly one of url or service is required'));
  } else if (url?.startsWith('https://') === false) {
    const detail = "'https' is the only allowed URL scheme; desired format: https://host[/path]";
    out.push(invalid(`${path}.url`, /^\w+(?=:)/.exec(url)?.[0] ?? '', detail));
  }
  if (!service) return;
  for (const field of ['name', 'namespace'] as const) {
    if (!service[field]) out.push(required(`${path}.service.${field}`));
  }
  for (const mistake of portNumber(service.port ?? 0))
    out.push(invalid(`${path}.service.port`, service.port, `port is not valid: ${mistake}`));
  for (const mistake of pathMistakes(service.path))
    out.push(invalid(`${path}.service.path`, service.path, mistake));
}

function checkWebhook(hook: MutatingWebhook, path: string, out: FieldError[]): void {
  const { name = '', sideEffects, timeoutSeconds = 0, admissionReviewVersions: versions } = hook;
  if (name === '') out.push(required(`${path}.name`));
  else if (name.split('.').length < 3) {
    const detail = 'should be a domain with at least three segments separated by dots';
    out.push(invalid(`${path}.name`, name, detail));
  }
  hook.rules?.forEach((r, i) => checkRule(r, `${path}.rules[${i}]`, out));
  checkOneOf(hook.failurePolicy ?? '', ['Fail', 'Ignore'], `${path}.failurePolicy`, out);
  checkOneOf(hook.matchPolicy ?? '', ['Equivalent', 'Exact'], `${path}.matchPolicy`, out);
  if (sideEffects === undefined) {
    out.push(required(`${path}.sideEffects`, 'must specify one of None, NoneOnDryRun'));
  } else checkOneOf(sideEffects, ['None', 'NoneOnDryRun'], `${path}.sideEffects`, out);
  if (timeoutSeconds < 1 || timeoutSeconds > 30) {
    const detail = 'the timeout value must be between 1 and 30 seconds';
    out.push(invalid(`${path}.timeoutSeconds`, timeoutSeconds, detail));
  }
  checkMatch(hook, path, out);
  checkClient(hook, `${path}.clientConfig`, out);
  checkConditions(hook, path, out);
  if (!versions?.some((v) => v === 'v1' || v === 'v1beta1')) {
    out.push(required(`${path}.admissionReviewVersions`, 'must specify one of v1, v1beta1'));
  }
}

/**
 * The strategy that both kinds of webhook configurations share.
 * Models: pkg/apis/admissionregistration
 */
export const WEBHOOK_STRATEGY = {
  categories: ['api-extensions'],
  unconditionalUpdate: false,
  defaults: (o) => mapList(o, 'webhooks', defaultWebhook),
  prepareForCreate: (o) => withGeneration(o, 1),
  // As in a NetworkPolicy, an empty list or map differs from an absent one.
  prepareForUpdate: (o, old) =>
    withGeneration(
      o,
      (old.metadata?.generation ?? 0) + (equalJson(o.webhooks, old.webhooks) ? 0 : 1),
    ),
  validate(o) {
    const out: FieldError[] = [];
    const names = new Set<string | undefined>();
    o.webhooks?.forEach((hook, i) => {
      checkWebhook(hook, `webhooks[${i}]`, out);
      if (names.has(hook.name)) out.push(duplicate(`webhooks[${i}].name`, hook.name));
      names.add(hook.name);
    });
    return out;
  },
} satisfies Partial<Kind<Configuration>>;
