import { DNS_PORT } from '../dns/Dns.ts';
import type { Draft } from '../../sim/Draft.ts';
import { memoize } from '../../sim/memoize.ts';
import { SECOND } from '../../sim/time.ts';
import type { DnsQuestion, DnsType } from '../dns/Dns.ts';
import type { NameSearch, ResolverConfig } from '../dns/ResolverConfig.ts';
import { withoutDot } from '../dns/Dns.ts';
import { candidates } from '../dns/ResolverConfig.ts';
import type { TaskRequest } from './NetRequest.ts';
import type { Asked, Heard, NetTask, Outcome } from './NetTask.ts';
import { draftOf } from './NetTask.ts';

/** busybox's nslookup queries all names of the search path at once. */
export function asksAtOnce(r: TaskRequest): boolean {
  return r.kind === 'lookup' && r.tool === 'busybox';
}

/** Returns the DNS questions that are sent in parallel. */
export function questionsOf({ names, request }: NetTask): readonly DnsQuestion[] {
  const together = asksAtOnce(request) ? names : names.slice(0, 1);
  const edns = request.kind === 'lookup' && request.edns;
  const questions: DnsQuestion[] = [];
  for (const type of typesOf(request))
    for (const name of together) questions.push(edns ? { name, type, edns } : { name, type });
  return questions;
}

/** Returns the label of a query by its type and name. The trace keeps one for each. */
export const questionText = memoize((type) => memoize((name) => `${type}? ${name}`));

/** Returns a task that has got the answers to all of its current questions. */
export function withAnswers(old: NetTask, heard: readonly Heard[], at: number): Draft<NetTask> {
  const t = draftOf(old);
  const asked = t.asked.slice();
  for (const { question, answer } of heard) {
    const { name, type, edns } = question;
    const own = { name, type, answer, us: at - t.askedAt, id: t.sport, at };
    asked.push(edns ? { ...question, ...own } : own);
  }
  t.asked = asked;
  t.tries = 0;
  t.round++;
  return t;
}

/** Returns the first IPv4 address in some answers. */
export function addressIn(heard: readonly Heard[]): string | undefined {
  for (const { answer } of heard)
    for (const { type, data } of answer.answers) if (type === 'A') return data;
  return undefined;
}

/** Returns the DNS answers in the order of their questions. */
export function inOrder(t: NetTask): readonly Asked[] {
  return questionsOf(t).map((q) => t.asked.find((a) => a.name === q.name && a.type === q.type)!);
}

/** Returns the record types that a program queries. */
function typesOf(r: TaskRequest): readonly DnsType[] {
  if (r.kind === 'lookup') return r.types;
  if (r.kind === 'relay') return [r.type];
  return r.kind === 'http' && !r.ipv4Only ? ['A', 'AAAA'] : ['A'];
}

/** Derived: a server calls the same hosts for each request. */
const knownCandidates = new WeakMap<ResolverConfig, (host: string) => readonly string[]>();

/** Returns the names that a program queries, in their order. */
export function queriedNames(r: TaskRequest, c: ResolverConfig): readonly string[] {
  if ('host' in r) {
    let of = knownCandidates.get(c);
    if (!of) knownCandidates.set(c, (of = memoize((host) => candidates(host, c))));
    return of(r.host);
  }
  if (r.kind === 'relay') return [r.name];
  const { search } = c;
  const whole = [withoutDot(r.name)];
  if (!r.search) return whole;
  if (r.tool !== 'busybox') return candidates(r.name, { ...c, ndots: r.ndots ?? c.ndots });
  return search.length > 0 ? search.map((s) => `${r.name}.${s}`) : whole;
}

/** Returns what the trace records of a program's search. A name server that forwards has none. */
export function searchOf({ request: r, resolver }: NetTask): NameSearch | undefined {
  const { search, ndots } = resolver;
  if ('host' in r) return { name: r.host, search, ndots };
  if (r.kind === 'relay') return undefined;
  return { name: r.name, search: r.search ? search : [], ndots: r.ndots ?? ndots };
}

/** The name server of one attempt, and the time that it gets. */
interface Attempt {
  readonly server: string;
  readonly waitUs: number;
}

/** Returns the attempt after `tries` unanswered ones; undefined when the program gives up. */
export function attemptOf(r: TaskRequest, c: ResolverConfig, tries: number): Attempt | undefined {
  const { timeout = 5, attempts = 2 } = c;
  const servers = 'server' in r && r.server !== '' ? [r.server] : c.nameservers;
  if (r.kind === 'lookup' && r.bind) {
    const server = servers[Math.floor(tries / r.bind.tries)];
    return server === undefined ? undefined : { server, waitUs: r.bind.timeout * SECOND };
  }
  if (tries >= servers.length * (r.kind === 'relay' ? 1 : attempts)) return undefined;
  const waitUs = (asksAtOnce(r) ? 2.5 : timeout) * SECOND;
  return { server: servers[tries % servers.length]!, waitUs };
}

/** Returns how a look-up ends with these answers; undefined when it goes on with the next name. */
export function lookupEnd(
  r: TaskRequest,
  heard: readonly Heard[],
  isLast: boolean,
): Outcome | undefined {
  const hasAnswer =
    'host' in r ? addressIn(heard) !== undefined : heard.some((h) => h.answer.answers.length > 0);
  if (hasAnswer) return 'ok';
  const has = (code: string): boolean => heard.some((h) => h.answer.rcode === code);
  if (!isLast && !(r.kind === 'lookup' && r.bind && has('NOERROR'))) return undefined;
  return has('SERVFAIL') || has('REFUSED') ? 'dns failed' : 'not found';
}

/** Returns the port that a request's queries go to. */
export function serverPort(request: NetTask['request']): number {
  return 'server' in request ? request.port : DNS_PORT;
}
