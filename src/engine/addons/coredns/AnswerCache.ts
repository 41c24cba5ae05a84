import type { CachePlugin } from '../../api/corefile/Corefile.ts';
import { fullName, zoneOf } from '../../api/corefile/Corefile.ts';
import type { DnsAnswer, DnsQuestion } from '../../network/dns/Dns.ts';
import type { PMap } from '../../sim/PMap.ts';
import type { SimTime } from '../../sim/time.ts';
import { SECOND } from '../../sim/time.ts';

/** A cached DNS answer. */
export interface Kept {
  readonly answer: DnsAnswer;
  readonly at: SimTime;
  readonly until: SimTime;
}

/** Cache size from which expired entries are evicted. */
const KEPT_MAX = 9984;

const KEPT_MIN_SECONDS = 5;

function keyOf(podUid: string, q: DnsQuestion): string {
  return `${podUid} ${q.type} ${q.name.toLowerCase()}`;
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

  find(podUid: string, q: DnsQuestion, now: SimTime): DnsAnswer | undefined {
    const kept = this.#kept.size > 0 && this.#kept.get(keyOf(podUid, q));
    if (!kept || kept.until <= now) return undefined;
    const age = Math.floor((now - kept.at) / SECOND);
    const answers = kept.answer.answers.map((r) => ({ ...r, ttl: Math.max(0, r.ttl - age) }));
    return { ...kept.answer, answers };
  }

  /** Keeps an answer as long as a Pod's plugin and the answer itself allow. Returns it with that TTL. */
  keep(
    { podUid, cache }: { readonly podUid: string; readonly cache: CachePlugin },
    q: DnsQuestion,
    answer: DnsAnswer,
    now: SimTime,
  ): DnsAnswer {
    const name = fullName(q.name);
    const rule = answer.answers.length > 0 ? cache.success : cache.denial;
    const isError = answer.rcode === 'SERVFAIL' || answer.rcode === 'REFUSED';
    if (isError || !zoneOf(cache.zones, name) || zoneOf(rule.disabled, name)) return answer;
    const ttls = [...answer.answers, ...(answer.authority ?? [])].map((r) => r.ttl);
    const ttl = Math.min(rule.seconds, Math.max(KEPT_MIN_SECONDS, Math.min(...ttls)));
    const kept = { ...answer, answers: answer.answers.map((r) => ({ ...r, ttl })) };
    if (this.#kept.size >= KEPT_MAX) this.#purge(now);
    this.#kept.set(keyOf(podUid, q), { answer: kept, at: now, until: now + ttl * SECOND });
    return kept;
  }

  forget(podUid: string): void {
    for (const key of this.#kept.keys()) if (key.startsWith(podUid)) this.#kept.delete(key);
  }

  #purge(now: SimTime): void {
    for (const key of this.#kept.keys()) {
      if (this.#kept.get(key)!.until <= now) this.#kept.delete(key);
    }
  }
}
