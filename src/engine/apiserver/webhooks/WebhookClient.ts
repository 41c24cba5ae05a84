import { base64Decode } from '../../go/base64.ts';
import { chainError, UNVERIFIED } from '../../api/certificates/goVerify.ts';
import { readCertificates } from '../../api/certificates/readPem.ts';
import type { Pod } from '../../api/core/pod/fields.ts';
import type { Service } from '../../api/core/service/fields.ts';
import type { ApiCall, ApiResponse } from '../../api/Request.ts';
import { WRITE_TIMEOUT_US } from '../../api/writeTimeout.ts';
import type { Actor, Part } from '../../sim/Actor.ts';
import { PMap } from '../../sim/PMap.ts';
import type { StepsOf } from '../../sim/Steps.ts';
import { SECOND } from '../../sim/time.ts';
import type { Fetched } from '../Fetched.ts';
import { transportError } from '../Fetched.ts';
import { failure } from '../status.ts';
import { newUid } from '../strategy/newName.ts';
import { serviceTarget } from '../subresources/proxy.ts';
import type { Environment } from '../Task.ts';
import { hasCertificate, serviceOf } from './calledWebhooks.ts';
import { parseAnswer } from './parseAnswer.ts';
import { reviewText } from './review.ts';
import { traceReview } from './traceReview.ts';
import type { WebhookAnswer, WebhookCall } from './WebhookCall.ts';
import { answersOf, failedCall, withAnswer } from './WebhookCall.ts';

/** Where a review is sent. */
interface Address {
  readonly ip: string;
  readonly port: number;
}

/** A review, with the step that has asked for it. */
interface Asked extends Omit<WebhookCall, 'request'> {
  readonly cause: number;
}

/** A request whose review is on its way. */
interface Calling extends Address, Asked {
  readonly call: ApiCall;
  readonly uid: string;
  readonly host: string;
  readonly url: string;
  /** The server's incarnation. A request does not outlive it. */
  readonly incarnation: number;
}

const HEADERS = {
  'User-Agent': 'kube-apiserver-admission',
  Accept: 'application/json, */*',
  'Content-Type': 'application/json',
};

const NO_AUTHORITY =
  'could not get REST client: unable to load root certificates: unable to parse bytes as PEM block';

/** Models: apimachinery pkg/api/errors NewGenericServerResponse */
const STATUS_ERRORS: Readonly<Record<number, string>> = {
  400: 'the server rejected our request for an unknown reason',
  404: 'the server could not find the requested resource',
  503: 'the server is currently unable to handle the request',
};

const TIMED_OUT = failure(
  504,
  'Timeout',
  'Timeout: request did not complete within requested timeout - context deadline exceeded',
  {},
);

/** Returns an address, or why there is none. Models: apiserver pkg/util/proxy ResolveCluster, ResolveEndpoint */
function addressOf(service: Service, port: number, env: Environment): Address | string {
  const { name = '' } = service.metadata ?? {};
  const { clusterIP = '', ports, type, externalName } = service.spec ?? {};
  // A machine resolves no names, neither the cluster's nor those of the internet.
  if (type === 'ExternalName') return `dial tcp: lookup ${externalName}: no such host`;
  const byEndpoint = env.settings?.routesToEndpoints;
  if (clusterIP === 'None' && !byEndpoint) return 'cannot route to service with ClusterIP "None"';
  if (!ports?.some((p) => p.port === port))
    return `no service port ${port} found for service "${name}"`;
  if (!byEndpoint) return { ip: clusterIP, port };
  const target = serviceTarget(service, String(port), name, env);
  return 'code' in target
    ? `no endpoints available for service "${name}"`
    : { ip: target.pod.status?.podIP ?? '', port: target.port };
}

function connectionError({ data, finding }: Fetched<Calling>, now: number): string {
  const { outcome, handshake } = finding;
  if (outcome === 'timeout') return 'context deadline exceeded';
  if (handshake?.failure === 'plain') return 'http: server gave HTTP response to HTTPS client';
  if (handshake?.failure === 'alert') return 'remote error: tls: unrecognized name';
  if (handshake?.failure) return UNVERIFIED + chainError(handshake, data.host, now);
  return transportError({ ...data, tls: true }, finding);
}

function answerOf(fetched: Fetched<Calling>, now: number): WebhookAnswer {
  const { url, uid } = fetched.data;
  const { response } = fetched.finding;
  if (!response) return failedCall(`Post "${url}": ${connectionError(fetched, now)}`);
  const { status, body } = response;
  if (status >= 200 && status <= 206) return parseAnswer(body, fetched.data, uid);
  const other =
    status >= 500
      ? `an error on the server (${JSON.stringify(body.trim())}) has prevented the request from succeeding`
      : `the server responded with the status code ${status} but did not return more information`;
  return failedCall(STATUS_ERRORS[status] ?? other);
}

declare module '../../sim/Steps.ts' {
  interface Steps extends StepsOf<'webhookClient', WebhookClient> {}
}

/**
 * Posts AdmissionReviews to the Services of webhooks, as packets from the API server's machine.
 * Each call carries its own copy of the request, and `gather` joins them again.
 * Models: apiserver pkg/util/webhook/client.go
 */
export class WebhookClient implements Part {
  readonly state = {
    lastRound: 0,
    /** The answers so far of each round that still lacks some. */
    partial: new PMap<number, Readonly<Record<string, WebhookAnswer>>>(),
  };
  readonly mayBeAbsent = true;
  readonly handlers = { fetched: (f: Fetched<Calling>) => this.#fetched(f) };
  readonly #actor: Actor;
  readonly #env: Environment;
  readonly #reply: (call: ApiCall, r: ApiResponse) => void;

  constructor(actor: Actor, env: Environment, reply: (call: ApiCall, r: ApiResponse) => void) {
    this.#actor = actor;
    this.#env = env;
    this.#reply = reply;
    actor.addPart('webhookClient', this);
  }

  onStart(): void {
    this.state.partial.clear();
  }

  /** Asks webhooks together. Each answer comes back to the server in a step of its own. */
  send(given: ApiCall, questions: readonly WebhookCall[]): void {
    const { now } = this.#actor;
    const hasService = questions.some(({ hook }) => hook.clientConfig?.service);
    const admission = {
      ...(hasService && { until: now + WRITE_TIMEOUT_US }),
      ...given.admission,
      answers: answersOf(given),
      round: { id: ++this.state.lastRound, keys: questions.map(({ key }) => key) },
    };
    const call = { ...given, admission };
    if (this.#isLate(call)) this.#reply(call, TIMED_OUT);
    else for (const question of questions) this.#ask(call, question);
  }

  /** Takes a request with one new answer. Returns it with all answers if that was the last, and in time. */
  gather(call: ApiCall): ApiCall | undefined {
    const { partial } = this.state;
    const { id = 0, keys = [] } = call.admission?.round ?? {};
    const answers = { ...partial.get(id), ...answersOf(call) };
    if (keys.some((key) => !(key in answers))) {
      partial.set(id, answers);
      return undefined;
    }
    partial.delete(id);
    const whole = { ...call, admission: { ...call.admission, answers } };
    if (!this.#isLate(whole)) return whole;
    this.#reply(whole, TIMED_OUT);
    return undefined;
  }

  #isLate({ admission }: ApiCall): boolean {
    return this.#actor.now >= (admission?.until ?? Infinity);
  }

  #ask(call: ApiCall, question: WebhookCall): void {
    const env = this.#env;
    const { hook, phase, key, identity } = question;
    const { service: reference, caBundle = '' } = hook.clientConfig ?? {};
    if (!reference) return env.host?.callWebhook(call, question);
    const { sim, machine, now, id, incarnation } = this.#actor;
    const asked = { hook, phase, key, ...(identity && { identity }), cause: sim.cause };
    const maxTimeUs = Math.min((hook.timeoutSeconds ?? 10) * SECOND, call.admission!.until! - now);
    const { name, namespace, port = 443 } = reference;
    const host = `${name}.${namespace}.svc`;
    const path = `${reference.path?.replace(/\/$/, '') || '/'}?timeout=${Math.ceil(maxTimeUs / SECOND)}s`;
    const url = `https://${host}:${port}${path}`;
    const service = serviceOf(hook, env);
    const authorities = base64Decode(caBundle);
    const isVerified = service && hasCertificate(service, env);
    if (isVerified && caBundle && readCertificates(authorities).length === 0)
      return this.#resume(call, asked, { error: NO_AUTHORITY });
    const address = service ? addressOf(service, port, env) : `service "${name}" not found`;
    if (typeof address === 'string')
      return this.#resume(call, asked, failedCall(`Post "${url}": ${address}`));
    const uid = newUid(env.prng);
    const headers = { Host: `${host}:${port}`, ...HEADERS };
    const line = { method: 'POST', path, headers, body: reviewText(question, uid), tls: true };
    const data = {
      call,
      ...asked,
      ...address,
      uid,
      host,
      url,
      incarnation,
    };
    sim.schedule(sim.find(`${machine}/kernel`)!, now, 'clients.fetch', {
      target: { ...line, host: address.ip, port: address.port },
      ...(isVerified && { verifies: { host, authorities } }),
      connectTimeoutUs: 0,
      maxTimeUs,
      then: { actor: id, what: 'webhookClient.fetched', data },
    });
    return undefined;
  }

  #fetched(fetched: Fetched<Calling>): void {
    const { data } = fetched;
    const { now, incarnation } = this.#actor;
    if (data.incarnation !== incarnation) return;
    this.#resume(data.call, data, answerOf(fetched, now), fetched.finding.endpoint);
  }

  #resume(call: ApiCall, asked: Asked, answer: WebhookAnswer, endpoint?: string): void {
    const { sim, now } = this.#actor;
    const { seq } = sim.schedule(
      this.#actor,
      now,
      'apiserver.resume',
      withAnswer(call, asked, answer),
    );
    const { namespace = '' } = asked.hook.clientConfig!.service!;
    const pods: readonly Pod[] = endpoint ? this.#env.list('pods', namespace) : [];
    const pod = pods.find(
      ({ status }) => status?.podIP === endpoint && status?.phase === 'Running',
    );
    traceReview(this.#actor, { ...asked, answer, pod, resumed: seq });
  }
}
