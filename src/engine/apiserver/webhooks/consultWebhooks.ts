import type {
  MutatingWebhook,
  MutatingWebhookConfiguration,
} from '../../api/admissionregistration/webhookFields.ts';
import { CelError } from '../../api/apiextensions/cel/CelError.ts';
import type { KubeObject } from '../../api/meta/ObjectMeta.ts';
import { semanticEqual } from '../../api/meta/semanticEqual.ts';
import type { ApiResponse } from '../../api/Request.ts';
import type { Admitted, Readmit } from '../admission/Admission.ts';
import { isDisabled } from '../admission/Admission.ts';
import type { Attributes } from '../admission/Attributes.ts';
import { isAbout, isMeant, policyVariables } from '../admission/policyEvaluation.ts';
import { failure, forbiddenBy, isResponse } from '../status.ts';
import type { Environment } from '../Task.ts';
import type { RequestNote } from '../Witness.ts';
import { isCalled } from './calledWebhooks.ts';
import { questionOf } from './review.ts';
import { inEachVersion, patchShown } from './versions.ts';
import type { Phase, WebhookAnswer, WebhookCall } from './WebhookCall.ts';
import { answersOf, suspendedFor } from './WebhookCall.ts';

/** A webhook in its configuration. */
interface Registered {
  readonly hook: MutatingWebhook;
  readonly configuration: MutatingWebhookConfiguration;
  readonly phase: Phase;
}

/** A webhook that applies to a request. */
interface Invocation extends Registered {
  /** The request as the webhook gets it. */
  readonly shown: Attributes;
  readonly key: string;
  readonly answer: WebhookAnswer | undefined;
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

/**
 * Returns a request as a webhook gets it: in the first version that its rules name. Is undefined
 * when its rules, selectors or conditions do not match, and a Status when a condition fails.
 * Models: webhook/generic ShouldCallHook
 */
export function matched(
  hook: MutatingWebhook,
  a: Attributes,
  env: Environment,
): Attributes | ApiResponse | undefined {
  const { rules: resourceRules, namespaceSelector, objectSelector } = hook;
  if (!resourceRules?.length) return undefined;
  const shown = inEachVersion(a)
    .slice(0, hook.matchPolicy === 'Exact' ? 1 : undefined)
    .find((one) => isAbout({ resourceRules, namespaceSelector, objectSelector }, one, env));
  if (!shown || !hook.matchConditions) return shown;
  const meant = isMeant(hook, policyVariables(hook, shown, env));
  if (!(meant instanceof CelError)) return meant ? shown : undefined;
  return hook.failurePolicy === 'Ignore' ? undefined : forbiddenBy(a.kind, a.name, meant.message);
}

function internalError(message: string): ApiResponse {
  return failure(500, 'InternalError', `Internal error occurred: ${message}`, {
    causes: [{ message }],
  });
}

function resultOf({ hook, shown }: Invocation, answer: WebhookAnswer, a: Attributes): Admitted {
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
  if (!answer.patch) return a;
  if (!a.object) {
    const text = `admission webhook "${hook.name}" attempted to modify the object, which is not supported for this operation`;
    return internalError(text);
  }
  const object = patchShown(a, shown, answer.patch);
  if (typeof object === 'string') return internalError(object);
  if (isResponse(object)) return object;
  return semanticEqual(object, a.object) ? a : { object };
}

function noteOf(
  { hook, configuration, phase }: Registered,
  answer: WebhookAnswer | undefined,
  before: KubeObject | undefined,
  result: Admitted,
): RequestNote {
  const { plugin } = PHASES[phase];
  const webhook = {
    name: hook.name ?? '',
    configuration: configuration.metadata?.name ?? '',
    ...(answer && 'error' in answer && { error: answer.error }),
  };
  if ('code' in result) return { step: 'denied', plugin, webhook };
  return result.object === before
    ? { step: 'passed', plugin, webhook }
    : { step: 'mutated', plugin, webhook, before, after: result.object };
}

/**
 * Returns undefined when the webhook is not asked, and a Status when its condition fails. An answer
 * holds for one version of the stored object.
 */
function invocationOf(
  registered: Registered,
  isAgain: boolean,
  a: Attributes,
  env: Environment,
): Invocation | ApiResponse | undefined {
  const { hook, configuration, phase } = registered;
  const shown = matched(hook, a, env);
  if (!shown) return undefined;
  const version = a.old?.metadata?.[a.operation === 'DELETE' ? 'uid' : 'resourceVersion'] ?? '';
  const key = `${phase} ${configuration.metadata?.name} ${hook.name} ${version}${isAgain ? ' again' : ''}`;
  const answer = answersOf(a.call!)[key];
  if (!answer && !isCalled(hook, env)) return undefined;
  if (!('code' in shown)) return { ...registered, shown, key, answer };
  env.witness?.(a.call!, noteOf(registered, undefined, a.object, shown));
  return shown;
}

function callOf({ hook, phase, key, shown }: Invocation): WebhookCall {
  return { hook, phase, key, ...questionOf(phase, shown) };
}

function applyAnswer(invocation: Invocation, a: Attributes, env: Environment): Admitted {
  const { answer } = invocation;
  if (!answer) return suspendedFor([callOf(invocation)]);
  const result = resultOf(invocation, answer, a);
  env.witness?.(a.call!, noteOf(invocation, answer, a.object, result));
  return result;
}

/**
 * Asks the validating webhooks together, and waits for all of them. The client gets the refusal that
 * has arrived first. Models: apiserver pkg/admission/plugin/webhook/validating
 */
export function consultValidating(a: Attributes, env: Environment): ApiResponse | undefined {
  const all: Invocation[] = [];
  for (const registered of registeredFor('validating', a, env)) {
    const invocation = invocationOf(registered, false, a, env);
    if (invocation && 'code' in invocation) return invocation;
    if (invocation) all.push(invocation);
  }
  if (all.length === 0) return undefined;
  const open = all.filter(({ answer }) => !answer);
  if (open.length > 0) return suspendedFor(open.map(callOf));
  const refusing = all.filter((one) => 'code' in resultOf(one, one.answer!, a));
  for (const one of all) if (!refusing.includes(one)) applyAnswer(one, a, env);
  const arrived = Object.keys(answersOf(a.call!));
  const [first] = refusing.sort((x, y) => arrived.indexOf(x.key) - arrived.indexOf(y.key));
  return first && (applyAnswer(first, a, env) as ApiResponse);
}

/**
 * Applies the answers of the mutating webhooks in order. A step cannot wait, so the request is suspended
 * at the first missing answer, and handled again from its start when that has arrived.
 * After a change the built-in plugins run again, and then the webhooks that ask for it.
 * Models: apiserver pkg/admission/plugin/webhook/mutating
 */
export function consultMutating(a: Attributes, env: Environment, readmit?: Readmit): Admitted {
  const all = registeredFor('mutating', a, env);
  if (all.length === 0) return a;
  const results = new Map<Registered, KubeObject | undefined>();
  const pass = (from: Attributes, isAgain: boolean): Admitted => {
    let { object } = from;
    for (const registered of all) {
      const isStale = (results.get(registered) ?? object) !== object;
      if (isAgain && !(isStale && registered.hook.reinvocationPolicy === 'IfNeeded')) continue;
      const current = { ...a, object };
      const invocation = invocationOf(registered, isAgain, current, env);
      if (!invocation) continue;
      const result = 'code' in invocation ? invocation : applyAnswer(invocation, current, env);
      if ('code' in result) return result;
      ({ object } = result);
      results.set(registered, object);
    }
    return { object };
  };
  const first = pass(a, false);
  if ('code' in first || first.object === a.object) return first;
  const again = readmit?.({ ...a, ...first }, env) ?? first;
  if ('code' in again) return again;
  return pass({ ...a, ...(semanticEqual(again.object, first.object) ? first : again) }, true);
}

/** Asks the mutating and then the validating webhooks about a request that passes no other plugin. */
export function consultBothPhases(a: Attributes, env: Environment): Admitted {
  const mutated = consultMutating(a, env);
  if ('code' in mutated) return mutated;
  return consultValidating({ ...a, object: mutated.object }, env) ?? mutated;
}
