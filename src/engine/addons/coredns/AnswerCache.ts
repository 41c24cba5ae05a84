import type { DnsAnswer, DnsQuestion } from '../../network/dns/Dns.ts';
import type { PMap } from '../../sim/PMap.ts';
import type { SimTime } from '../../sim/time.ts';
import { SECOND } from '../../sim/time.ts';
import { cacheRules, mayKeep } from './corefile.ts';

/** A cached DNS answer. */
export interface Kept {
  readonly answer: DnsAnswer;
  readonly at: SimTime;
  readonly until: SimTime;
}

/** Cache size from which expired entries are evicted. */
const KEPT_MAX = 9984;

function keyOf(q: DnsQuestion): string {
  return `${q.type} ${q.name.toLowerCase()}`;
}

/**
 * Caches DNS answers until their TTL expires, regardless of changes; the returned TTL counts down.
 * Models: coredns plugin/cache
 */
export class AnswerCache {
  readonly #kept: PMap<string, Kept>;

  constructor(kept: PMap<string, Kept>) {
    this.#kept = kept;
  }

  find(q: DnsQuestion, now: SimTime): DnsAnswer | undefined {
    const kept = this.#kept.get(keyOf(q));
    if (!kept || kept.until <= now) return undefined;
    const age = Math.floor((now - kept.at) / SECOND);
    const answers = kept.answer.answers.map((r) => ({ ...r, ttl: Math.max(0, r.ttl - age) }));
    return { ...kept.answer, answers };
  }

  /** Keeps an answer as long as the Corefile and the answer itself allow. */
  keep(q: DnsQuestion, answer: DnsAnswer, corefile: string, now: SimTime): void {
    const rules = cacheRules(corefile);
    const found = answer.rcode === 'NOERROR' && answer.answers.length > 0;
    if (answer.rcode === 'SERVFAIL' || !mayKeep(rules, q.name.toLowerCase(), found)) return;
    const ttls = [...answer.answers, ...(answer.authority ?? [])].map((r) => r.ttl);
    const seconds = Math.min(rules.seconds, ...ttls);
    if (this.#kept.size >= KEPT_MAX) this.#purge(now);
    this.#kept.set(keyOf(q), { answer, at: now, until: now + seconds * SECOND });
  }

  #purge(now: SimTime): void {
    for (const key of this.#kept.keys()) {
      if (this.#kept.get(key)!.until <= now) this.#kept.delete(key);
    }
  }
}
