import type { DnsQuestion } from '../../dns/Dns.ts';
import { datagramMax, messageSize } from '../../dns/messageSize.ts';
import { answerIn, tcpQuery } from '../../dns/overTcp.ts';
import type { ResolverConfig } from '../../dns/ResolverConfig.ts';
import { attemptOf, lookupEnd, queriedNames } from '../dnsQuestions.ts';
import type { Looked } from '../lookupOutput.ts';
import type { LookupRequest } from '../NetRequest.ts';
import type { Asked, Unanswered } from '../NetTask.ts';
import type { Exchange } from './exchangeTool.ts';
import { plainRequest } from './NetAccess.ts';

/** What a look-up needs of its process. */
export interface Asker {
  readonly resolver: ResolverConfig;
  readonly now: number;
}

/** Sends one query over TCP, on a new connection for each attempt. Adds the failed ones to `unanswered`. */
function* askOverTcp(
  r: LookupRequest,
  { resolver, now }: Asker,
  question: DnsQuestion,
  unanswered: Unanswered[],
): Exchange<{ readonly asked: Asked; readonly server: string } | undefined> {
  for (let tries = 0; ; tries++) {
    const attempt = attemptOf(r, resolver, tries);
    if (!attempt) return undefined;
    const { server, waitUs: maxTimeUs } = attempt;
    const f = yield plainRequest({ host: server, port: r.port, maxTimeUs, ...tcpQuery(question) });
    const answer = answerIn(f.response);
    if (answer)
      return { server, asked: { ...question, answer, us: f.totalUs, id: f.localPort, at: now } };
    unanswered.push({
      server,
      why: f.connectedUs > 0 && f.outcome !== 'reset' ? 'closed' : f.outcome,
    });
  }
}

function* searchOverTcp(r: LookupRequest, asker: Asker): Exchange<Looked> {
  const names = queriedNames(r, asker.resolver);
  const asked: Asked[] = [];
  const unanswered: Unanswered[] = [];
  let server = '';
  for (const [i, name] of names.entries()) {
    const heard = [];
    for (const type of r.types) {
      const question = { name, type, edns: r.edns === true };
      const result = yield* askOverTcp(r, asker, question, unanswered);
      if (!result) return { outcome: 'dns timeout', asked, unanswered, server };
      ({ server } = result);
      asked.push(result.asked);
      heard.push({ question, answer: result.asked.answer });
    }
    const outcome = lookupEnd(r, heard, i === names.length - 1);
    if (outcome) return { outcome, asked, unanswered, server };
  }
  return { outcome: 'not found', asked, unanswered, server };
}

/** Looks a name up as BIND's programs do: an answer that is too large for UDP is asked for again over TCP. */
export function* bindLookup(
  r: LookupRequest,
  asker: Asker,
): Exchange<Looked & { readonly truncated?: boolean }> {
  if (r.tcp) return yield* searchOverTcp(r, asker);
  const f = yield r;
  const large = f.asked.find((a) => messageSize(a, a.answer, 0) > datagramMax(a));
  if (!large || !r.bind) return f;
  const again = { ...r, name: large.name, search: false };
  return { ...(yield* searchOverTcp(again, asker)), truncated: true };
}
