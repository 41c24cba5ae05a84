import type {
  MutatingWebhook,
  MutatingWebhookConfiguration,
} from '../../api/admissionregistration/webhookFields.ts';
import { CelError } from '../../api/apiextensions/cel/CelError.ts';
import type { KubeObject } from '../../api/meta/ObjectMeta.ts';
import { semanticEqual } from '../../api/meta/semanticEqual.ts';
import type { ApiResponse } from '../../api/Request.ts';
import { isDisabled } from '../admission/Admission.ts';
import type { Attributes } from '../admission/Attributes.ts';
import { patchObject } from '../admission/mutation.ts';
import { isAbout, isMeant, policyVariables } from '../admission/policyEvaluation.ts';
import { failure } from '../status.ts';
import type { Environment } from '../Task.ts';
import type { RequestNote } from '../Witness.ts';
import { isCalled } from './calledWebhooks.ts';
import { questionOf } from './review.ts';
import type { Phase, WebhookAnswer } from './WebhookCall.ts';
import { suspendedFor } from './WebhookCall.ts';

/** The admitted object, or the response that ends or suspends the request. */
type Result = { readonly object: KubeObject | undefined } | ApiResponse;

/** A webhook in its configuration. */
interface Registered {
  readonly hook: MutatingWebhook;
  readonly configuration: MutatingWebhookConfiguration;
  readonly phase: Phase;
}

const PHASES = {
  mutating: { plugin: 'MutatingAdmissionWebhook', resource: 'mutatingwebhookconfigurations' },
  validating: { plugin: 'ValidatingAdmissionWebhook', resource: 'validatingwebhookconfigurations' },
};

const NONE: readonly Registered[] = [];

/** Returns the webhooks of a phase, by the names of their configurations. Their own group is exempt. */
export function registeredFor(
  phase: Phase,
  a: Attributes,
  env: Environment,
): readonly Registered[] {
  const { plugin, resource } = PHASES[phase];
  const all: readonly MutatingWebhookConfiguration[] = env.list(resource, '');
  if (all.length === 0 || a.kind.group === 'admissionregistration.k8s.io') return NONE;
  if (!a.call || isDisabled(plugin, env)) return NONE;
  return all.flatMap((configuration) =>
    (configuration.webhooks ?? []).map((hook) => ({ hook, configuration, phase })),
  );
}

/** Returns whether a request matches a webhook's rules, selectors and conditions. */
export function matches(
  hook: MutatingWebhook,
  a: Attributes,
  env: Environment,
): boolean | CelError {
  const { rules: resourceRules, namespaceSelector, objectSelector } = hook;
  if (!resourceRules?.length) return false;
  if (!isAbout({ resourceRules, namespaceSelector, objectSelector }, a, env)) return false;
  return !hook.matchConditions || isMeant(hook, policyVariables(hook, a, env));
}

function internalError(message: string): ApiResponse {
  return failure(500, 'InternalError', `Internal error occurred: ${message}`, {
    causes: [{ message }],
  });
}

function resultOf({ hook, phase }: Registered, answer: WebhookAnswer, a: Attributes): Result {
  if ('error' in answer) {
    return hook.failurePolicy === 'Ignore'
      ? a
      : internalError(`failed calling webhook "${hook.name}": ${answer.error}`);
  }
  if (!answer.allowed) {
    const why = answer.message || answer.reason;
    const text = `admission webhook "${hook.name}" denied the request${why ? `: ${why}` : ' without explanation'}`;
    return failure(answer.code, answer.reason, text);
  }
  if (phase === 'validating' || !answer.patch || !a.object) return a;
  const object = patchObject(a.kind, a.object, answer.patch);
  if (typeof object === 'string') return internalError(object);
  return semanticEqual(object, a.object) ? a : { object };
}

function noteOf(
  { hook, configuration, phase }: Registered,
  answer: WebhookAnswer,
  before: KubeObject | undefined,
  result: Result,
): RequestNote {
  const { plugin } = PHASES[phase];
  const webhook = {
    name: hook.name ?? '',
    configuration: configuration.metadata?.name ?? '',
    ...('error' in answer && { error: answer.error }),
  };
  if ('code' in result) return { step: 'denied', plugin, webhook };
  return result.object === before
    ? { step: 'passed', plugin, webhook }
    : { step: 'mutated', plugin, webhook, before, after: result.object };
}

/** Returns undefined when the webhook is not asked. An answer holds for one version of the stored object. */
function invoke(
  registered: Registered,
  isAgain: boolean,
  a: Attributes,
  env: Environment,
): Result | undefined {
  const { hook, configuration, phase } = registered;
  const matched = matches(hook, a, env);
  if (!matched) return undefined;
  const version = a.old?.metadata?.[a.operation === 'DELETE' ? 'uid' : 'resourceVersion'] ?? '';
  const key = `${phase} ${configuration.metadata?.name} ${hook.name} ${version}${isAgain ? ' again' : ''}`;
  const given = a.call!.admission?.answers[key] as WebhookAnswer | undefined;
  if (!given && !isCalled(hook, configuration, env)) return undefined;
  const answer = matched instanceof CelError ? { error: matched.message } : given;
  if (!answer) return suspendedFor({ hook, phase, key, ...questionOf(phase, a) });
  const result = resultOf(registered, answer, a);
  env.witness?.(a.call!, noteOf(registered, answer, a.object, result));
  return result;
}

/**
 * Applies the answers of a phase's webhooks in order. A step cannot wait, so the request is suspended
 * at the first missing answer, and handled again from its start when that has arrived.
 * Models: apiserver pkg/admission/plugin/webhook. Reduced: validating webhooks are asked in turn.
 */
export function consultWebhooks(phase: Phase, a: Attributes, env: Environment): Result {
  const all = registeredFor(phase, a, env);
  if (all.length === 0) return a;
  const again = all.filter(({ hook }) => hook.reinvocationPolicy === 'IfNeeded');
  const results = new Map<Registered, KubeObject | undefined>();
  let { object } = a;
  for (const [i, registered] of [...all, ...again].entries()) {
    const isAgain = i >= all.length;
    if (isAgain && (results.get(registered) ?? object) === object) continue;
    const result = invoke(registered, isAgain, { ...a, object }, env);
    if (!result) continue;
    if ('code' in result) return result;
    ({ object } = result);
    results.set(registered, object);
  }
  return { object };
}
