import type {
  MutatingWebhook,
  MutatingWebhookConfiguration,
} from '../../../engine/api/admissionregistration/webhookFields.ts';
import { CelError } from '../../../engine/api/apiextensions/cel/CelError.ts';
import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import { semanticEqual } from '../../../engine/api/meta/semanticEqual.ts';
import type { Attributes } from '../../../engine/apiserver/admission/Attributes.ts';
import { patchObject } from '../../../engine/apiserver/admission/mutation.ts';
import {
  admissionRequest,
  isAbout,
  isMeant,
  policyVariables,
} from '../../../engine/apiserver/admission/policyEvaluation.ts';
import { isOnLoopback } from '../../../engine/apiserver/admission/webhooks.ts';
import type { WebhookResult } from '../../../engine/apiserver/HostServices.ts';
import { SUSPENDED } from '../../../engine/apiserver/HostServices.ts';
import type { ApiCall } from '../../../engine/api/Request.ts';
import { failure } from '../../../engine/apiserver/status.ts';
import type { Environment } from '../../../engine/apiserver/Task.ts';
import type { LiveCluster } from '../cluster/LiveCluster.ts';
import type { WebhookAnswer } from './callWebhook.ts';
import { callWebhook } from './callWebhook.ts';

type Phase = 'mutating' | 'validating';

/** One call of a webhook for one version of an object. */
interface Invocation {
  readonly hook: MutatingWebhook;
  readonly phase: Phase;
  /** The key of its answer in the call. */
  readonly key: string;
}

const RESOURCES = {
  mutating: 'mutatingwebhookconfigurations',
  validating: 'validatingwebhookconfigurations',
};
const OPTIONS = { CREATE: 'CreateOptions', UPDATE: 'UpdateOptions', DELETE: 'DeleteOptions' };

function internalError(message: string): WebhookResult {
  return failure(500, 'InternalError', `Internal error occurred: ${message}`, {
    causes: [{ message }],
  });
}

function resultOf(
  { hook, phase }: Invocation,
  answer: WebhookAnswer,
  a: Attributes,
): WebhookResult {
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

/** Returns a new object as mutating webhooks get it: before its uid and generated name are set. */
function withoutIdentity(a: Attributes): Attributes {
  const { uid: _, creationTimestamp: __, name: given, ...metadata } = a.object?.metadata ?? {};
  const name = given === a.name ? given : '';
  return { ...a, name, object: { ...a.object, metadata: name ? { name, ...metadata } : metadata } };
}

/**
 * The admission webhooks of one API server. The engine cannot wait for a socket, so a request is
 * suspended at the first missing answer and handled again from its start when that has arrived.
 */
export class Webhooks {
  readonly #server: number;
  readonly #env: Environment;
  readonly #live: () => LiveCluster | undefined;

  /** `live` returns undefined while a journal is replayed, which contains the answers. */
  constructor(server: number, env: Environment, live: () => LiveCluster | undefined) {
    this.#server = server;
    this.#env = env;
    this.#live = live;
  }

  /** Implements `HostServices.webhooks`. */
  admit(phase: Phase, a: Attributes): WebhookResult {
    const configurations: readonly MutatingWebhookConfiguration[] = this.#env.list(
      RESOURCES[phase],
      '',
    );
    if (configurations.length === 0 || a.kind.group === 'admissionregistration.k8s.io') return a;
    const version = a.old?.metadata?.[a.operation === 'DELETE' ? 'uid' : 'resourceVersion'] ?? '';
    const first = configurations.flatMap(({ metadata, webhooks = [] }) =>
      webhooks.filter(isOnLoopback).map((hook) => ({
        hook,
        phase,
        key: `${phase} ${metadata?.name} ${hook.name} ${version}`,
      })),
    );
    const again = first
      .filter((i) => i.hook.reinvocationPolicy === 'IfNeeded')
      .map((i) => ({ ...i, key: `${i.key} again` }));
    const results = new Map<MutatingWebhook, KubeObject | undefined>();
    let { object } = a;
    for (const invocation of [...first, ...again]) {
      const changedSince = (results.get(invocation.hook) ?? object) !== object;
      if (again.includes(invocation) && !changedSince) continue;
      const result = this.#invoke(invocation, { ...a, object });
      if (!result) continue;
      if ('code' in result) return result;
      ({ object } = result);
      results.set(invocation.hook, object);
    }
    return { object };
  }

  /** Returns undefined when the webhook does not match the request. */
  #invoke(invocation: Invocation, a: Attributes): WebhookResult | undefined {
    const { hook, key } = invocation;
    if (
      !a.call ||
      !hook.rules?.length ||
      !isAbout({ ...hook, resourceRules: hook.rules }, a, this.#env)
    )
      return undefined;
    const meant = !hook.matchConditions || isMeant(hook, policyVariables(hook, a, this.#env));
    if (!meant) return undefined;
    const answer =
      meant instanceof CelError ? { error: meant.message } : a.call.admission?.answers[key];
    if (answer) return resultOf(invocation, answer as WebhookAnswer, a);
    this.#suspend(invocation, a, a.call);
    return SUSPENDED;
  }

  #suspend({ hook, phase, key }: Invocation, a: Attributes, call: ApiCall): void {
    const live = this.#live();
    if (!live) return;
    const { root } = live.run.cluster.sim;
    const creates = a.operation === 'CREATE';
    const shown = creates && phase === 'mutating' ? withoutIdentity(a) : a;
    const { name = '', uid = '' } = a.object?.metadata ?? {};
    const identity = creates && phase === 'validating' ? { identity: { name, uid } } : {};
    const options = { kind: OPTIONS[a.operation], apiVersion: 'meta.k8s.io/v1' };
    const request = {
      ...admissionRequest(shown),
      object: shown.object ?? null,
      oldObject: a.old ?? null,
      options,
    };
    void callWebhook(hook, request).then((answer) => {
      const answers = { ...call.admission?.answers, [key]: answer };
      const warnings = [
        ...(call.admission?.warnings ?? []),
        ...('error' in answer ? [] : answer.warnings),
      ];
      const resumed: ApiCall = { ...call, admission: { answers, warnings, ...identity } };
      return live.command({ do: 'resume', server: this.#server, call: resumed, root });
    });
  }
}
