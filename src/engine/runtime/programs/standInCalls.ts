import type { Pod } from '../../api/core/pod/fields.ts';
import type { Finding, Outcome } from '../../network/client/NetTask.ts';
import { proxyRequest } from '../../network/client/proxyRequest.ts';
import { memoize } from '../../sim/memoize.ts';
import { SECOND } from '../../sim/time.ts';
import type { Mention } from '../calls/mentions.ts';
import { isIgnored, mayBeCalled, mentionsOf } from '../calls/mentions.ts';
import type { NamedHost } from '../calls/namedHosts.ts';
import { judgeHosts } from '../calls/namedHosts.ts';
import type { ObjectLookup } from '../calls/ObjectLookup.ts';
import { isHttp, isTls } from '../calls/protocols.ts';
import { podTexts } from '../calls/podTexts.ts';
import type { Unexpanded } from '../calls/unexpanded.ts';
import { unexpandedIn } from '../calls/unexpanded.ts';
import { descriptionOf } from '../descriptionOf.ts';
import { headerOf } from './common.ts';
import type { ProgramHost, Reply, ServerRequest } from './Program.ts';
import type { LoginPart } from '../../sim/FailureReason.ts';
import type { Login } from './Login.ts';
import { clientLogin, hasPlaceholderPassword } from './clientLogin.ts';
import type { Endpoints } from '../../api/core/endpoints/fields.ts';

/** A backend that a program calls. */
export type Call = Pick<
  NamedHost,
  'host' | 'calledPort' | 'scheme' | 'path' | 'where' | 'service' | 'doubt'
>;

type Dial = NonNullable<Reply['dial']>;

/** What a stand-in has read from its configuration at its start. */
export interface CallSettings {
  /** Is the same for all replicas of its container. */
  readonly id: string;
  readonly mentions: readonly Mention[];
  /** It is called even if nothing in the cluster resembles its name. */
  readonly required?: Call;
  /** An address that it cannot call at all. */
  readonly unusable?: Pick<Unexpanded, 'where' | 'literal'>;
  /** Its logins, by the variable that names the server. */
  readonly logins?: Readonly<Record<string, Login>>;
}

/** The stand-ins that have made their calls for a request. Requests and responses pass it on. */
const VISITED = 'Stand-Ins';
const VISITED_KEY = VISITED.toLowerCase();

const HEALTH_PATH = /\/_?(?:healthz?|healthcheck|readyz?|readiness|livez?|liveness|ping)\/?$/;

const MENTIONS_MAX = 64;
const CONNECT_US = 3 * SECOND;
const ANSWER_US = 30 * SECOND;

const REASONS: Readonly<Partial<Record<Outcome, string>>> = {
  'not found': 'no such host',
  'dns failed': 'the lookup of the name failed',
  'dns timeout': 'DNS does not answer',
  refused: 'connection refused',
  unreachable: 'no route to host',
  timeout: 'timed out',
  'not http': 'the answer is not HTTP',
};

const DOUBTS: Readonly<Record<NonNullable<Call['doubt']>, string>> = {
  browser: 'the variable is meant for the browser, which cannot resolve this name',
  url: 'the URL is not valid',
  ignored: 'this image does not read the variable',
};

/** Derived: the calls of each stand-in while the objects stay the same. */
const planned = new WeakMap<ObjectLookup, Map<CallSettings, readonly Call[]>>();

function unusableAddress(
  { spec }: ProgramHost,
  objects: ObjectLookup,
  pod: Pod,
): CallSettings['unusable'] {
  if (descriptionOf(spec).calls) return undefined;
  const container = pod.spec?.containers?.find(({ name }) => name === spec.name) ?? {};
  const texts = () =>
    podTexts(objects, pod.metadata?.namespace ?? '', { ...pod.spec, containers: [container] });
  const found = unexpandedIn(spec).find(
    ({ where, key, isInAddress }) =>
      isInAddress && [where, key].every(mayBeCalled) && !isIgnored(container, where, texts()),
  );
  return found && { where: found.where, literal: found.literal };
}

/** Returns the hosts that a container names, or undefined without any. */
export function readCalls(host: ProgramHost, required?: Call): CallSettings | undefined {
  const { objects, podKey, spec } = host;
  const pod = objects?.().get(`Pod/${podKey}`) as Pod | undefined;
  if (!objects || !pod) return undefined;
  const { namespace = '', name, labels, ownerReferences } = pod.metadata ?? {};
  const reader = { ...objects(), describedImage: () => spec.description };
  const mentions = mentionsOf(reader, namespace, pod).filter((m) => m.container === spec.name);
  const unusable = unusableAddress(host, reader, pod);
  if (mentions.length === 0 && !required && !unusable) return undefined;
  const owner = ownerReferences?.find((r) => r.controller)?.name ?? name ?? '';
  const workload = owner.replace(`-${labels?.['pod-template-hash']}`, '');
  const likely = mentions.toSorted((a, b) => Number(b.certain) - Number(a.certain));
  const kept = likely.slice(0, MENTIONS_MAX);
  const inVariables = [...kept.filter(({ how }) => how === 'env'), ...(required ? [required] : [])];
  const logins = inVariables.flatMap(({ where }) => {
    const login = clientLogin(where, host);
    return login ? [[where, login] as const] : [];
  });
  return {
    id: `${namespace}/${workload}/${spec.name}`,
    mentions: kept,
    ...(required && { required }),
    ...(unusable && { unusable }),
    ...(logins.length > 0 && { logins: Object.fromEntries(logins) }),
  };
}

const targetOf = ({ host, calledPort }: Call): string => `${host}:${calledPort}`;

/** Returns the backends that a program calls for each request. */
export function callsOf(
  settings: CallSettings,
  { objects: read, podKey, spec }: ProgramHost,
): readonly Call[] {
  const objects = read?.();
  if (!objects) return [];
  let known = planned.get(objects);
  if (!known) planned.set(objects, (known = new Map()));
  if (!known.has(settings)) {
    const template = (objects.get(`Pod/${podKey}`) as Pod | undefined) ?? {
      metadata: { labels: spec.labels },
    };
    const caller = { objects, namespace: podKey.split('/')[0]!, template };
    const all: Call[] = judgeHosts(caller, settings.mentions).filter((c) => c.calledPort > 0);
    const { required } = settings;
    if (required && !all.some(({ where }) => where === required.where)) all.push(required);
    // Of several mentions of one server, the required one has the login.
    const rank = ({ doubt, where }: Call): number =>
      doubt ? 2 : Number(where !== required?.where);
    const made = all.toSorted((a, b) => rank(a) - rank(b));
    known.set(
      settings,
      all.filter((c) => made.find((d) => targetOf(d) === targetOf(c)) === c),
    );
  }
  return known.get(settings)!;
}

/** Returns why a call has failed. Only a URL with `http://` needs a server that speaks HTTP. */
function failureOf(
  { scheme, calledPort }: Call,
  { outcome, response }: Finding,
): string | undefined {
  if (response) return response.status >= 500 ? `it answers ${response.status}` : undefined;
  const needsHttp = scheme !== '' && isHttp(scheme, calledPort);
  return outcome === 'ok' || (outcome === 'not http' && !needsHttp)
    ? undefined
    : (REASONS[outcome] ?? 'the connection was closed');
}

/**
 * Returns whether a `GET` to a host without a scheme was cut off. A server of another protocol does
 * that, but so does a userspace kube-proxy without endpoints. A greeting tells them apart.
 */
function isCutOff({ scheme, calledPort }: Call, { outcome }: Finding): boolean {
  const isGuess = scheme === '' && isHttp(scheme, calledPort);
  return isGuess && (outcome === 'closed' || outcome === 'reset');
}

/** A handshake is not enough, because in userspace mode kube-proxy completes it by itself. */
function greetingOf({ host, calledPort: port }: Call): Dial {
  const greeting = { maxTimeUs: ANSWER_US };
  return { kind: 'dial', host, port, connectTimeoutUs: CONNECT_US, keep: true, greeting };
}

/** Derived: the last request of each call. The next one is nearly always the same. */
const lastDials = new WeakMap<Call, { readonly visited: string; readonly dial: Dial }>();

function dialOf(call: Call, visited: string): Dial {
  const last = lastDials.get(call);
  if (last?.visited === visited) return last.dial;
  const { host, calledPort: port, scheme, path } = call;
  const headers = { 'User-Agent': 'stand-in', [VISITED]: visited };
  const dial = isHttp(scheme, port)
    ? proxyRequest({ host, port, path, headers }, CONNECT_US, ANSWER_US)
    : greetingOf(call);
  lastDials.set(call, { visited, dial });
  return dial;
}

/** Returns a list of stand-ins with one more, or undefined if it has that one already. */
const visitedAfter = memoize((before) =>
  memoize((id) => (before.split(',').includes(id) ? undefined : `${before},${id}`)),
);

/** Returns the Pod that a call has reached. A userspace kube-proxy hides it, so any Pod of the Service is used. */
function serverAddress(
  { service }: Call,
  { endpoint = '' }: Finding,
  { objects }: ProgramHost,
): string {
  const endpoints = objects?.().get(service.replace('Service/', 'Endpoints/')) as
    | Endpoints
    | undefined;
  const addresses = endpoints?.subsets?.[0]?.addresses ?? [];
  return (addresses.find(({ ip }) => ip === endpoint) ?? addresses[0])?.ip ?? endpoint;
}

/** Says how far a call without an HTTP response has got, so that it claims nothing that was left out. */
function connected({ scheme, where }: Call, hasLoggedIn: boolean, host: ProgramHost): string {
  if (isTls(scheme)) return 'the port is open, but TLS was not tried';
  return !hasLoggedIn && hasPlaceholderPassword(where, host)
    ? 'the port is open, but the login was not tried: its password looks like a placeholder'
    : 'connected';
}

interface CallResult {
  readonly call: Call;
  readonly status?: number | undefined;
  readonly failure?: string | undefined;
  readonly login?: Login | undefined;
  readonly rejected?: LoginPart | undefined;
}

function lineOf({ call, status, failure, login, rejected }: CallResult, host: ProgramHost): string {
  const named = `${targetOf(call)} (${call.where})`;
  if (call.doubt) return `did not call ${named}: ${DOUBTS[call.doubt]}\n`;
  if (rejected) return `Error establishing a database connection: ${named} rejects the login\n`;
  if (failure) return `cannot call ${named}: ${failure}\n`;
  return `called ${named}: ${status ?? connected(call, login !== undefined, host)}\n`;
}

/** The end of a stand-in's calls for one request. */
interface Called {
  /** A line for each call. */
  readonly lines: readonly string[];
  readonly hasFailed: boolean;
  /** What the last server has rejected in its login. */
  readonly rejected?: LoginPart;
  readonly headers?: Readonly<Record<string, string>> | undefined;
}

/** Returns a stand-in's next call for a request, or the result of its calls. They end at the first failure. */
function nextCall(
  request: ServerRequest,
  settings: CallSettings,
  host: ProgramHost,
): Pick<Reply, 'dial'> | Called {
  const { dialled = [] } = request;
  const before = headerOf(request, VISITED_KEY);
  const own = before === undefined ? settings.id : visitedAfter(before)(settings.id);
  if (own === undefined)
    return { lines: [], hasFailed: false, headers: { [VISITED]: `${before},${settings.id}` } };
  if (settings.unusable) {
    const { where, literal } = settings.unusable;
    return {
      lines: [`cannot call the address in ${where}: it contains ${literal}\n`],
      hasFailed: true,
    };
  }
  // Each list includes those before it.
  const returned = dialled.findLast((f) => f.response?.headers?.[VISITED])?.response?.headers;
  const visited = returned?.[VISITED] ?? own;
  const results: CallResult[] = [];
  let next = 0;
  for (const call of callsOf(settings, host)) {
    if (call.doubt) {
      results.push({ call });
      continue;
    }
    const first = dialled[next++];
    if (!first) return { dial: dialOf(call, visited) };
    const finding = isCutOff(call, first) ? dialled[next++] : first;
    if (!finding) return { dial: greetingOf(call) };
    const failure = failureOf(call, finding);
    const login = failure ? undefined : settings.logins?.[call.where];
    const rejected =
      login && host.logIn(serverAddress(call, finding, host), call.calledPort, login)?.part;
    results.push({ call, status: finding.response?.status, failure, login, rejected });
    if (failure ?? rejected) break;
  }
  const lines = results.map((result) => lineOf(result, host));
  const { failure, rejected } = results.at(-1) ?? {};
  if (rejected) return { lines, hasFailed: true, rejected };
  const headers = before === undefined ? undefined : { [VISITED]: visited };
  return { lines, hasFailed: failure !== undefined, headers };
}

/** The kubelet's own requests arrive at no address. A script that waits for a server asks for its health. */
export function isProbe(request: ServerRequest): boolean {
  if (request.to === undefined || HEALTH_PATH.test(request.path)) return true;
  return (headerOf(request, 'user-agent') ?? '').startsWith('kube-probe');
}

/** Returns the next call for a request, or else a page with a line for each call; 502 if one has failed. */
export function replyAfterCalls(
  request: ServerRequest,
  settings: CallSettings | undefined,
  host: ProgramHost,
  page: string,
): Reply {
  const called = settings && !isProbe(request) ? nextCall(request, settings, host) : undefined;
  if (called && !('lines' in called)) return called;
  const { lines = [], hasFailed = false, headers } = called ?? {};
  const body = page + lines.join('');
  if (called?.rejected) {
    const failure = { is: 'loginRejected', part: called.rejected } as const;
    return { response: { status: 500, server: '', body, failure }, stderr: lines.at(-1)! };
  }
  const status = hasFailed ? 502 : 200;
  const response = headers ? { status, server: '', body, headers } : { status, server: '', body };
  return { response, stderr: hasFailed ? lines.at(-1)! : undefined, cacheable: !called };
}
