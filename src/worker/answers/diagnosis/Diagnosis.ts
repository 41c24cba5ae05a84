import { SECOND } from '../../../engine/sim/time.ts';
import type { Finding } from '../../../protocol/problems.ts';
import type { Source } from '../../read/Internals.ts';
import { ClusterIndex } from '../../read/ClusterIndex.ts';
import { GO_TO_LINE } from './actions.ts';
import { causesOnly } from './causesOnly.ts';
import { earlierObjects } from './earlierObjects.ts';
import type { Moment } from './Evidence.ts';
import { Evidence } from './Evidence.ts';
import type { Candidate, Examination } from './examine.ts';
import { examine, subjectKind } from './examine.ts';
import { tagsOf } from './ObjectIndex.ts';
import { requestOrder } from './requestOrder.ts';
import { Sources } from './Sources.ts';
import { toldApart } from './toldApart.ts';

/** A problem is shown if it also existed this long ago. */
const LASTED_US = 3 * SECOND;

/** A finding lists at most this many Pods, and as many places. */
const KEYS_MAX = 200;

/** Joins the candidates that have the same identity. The first one with a remedy gives the sentence and the place. */
function merged(candidates: readonly Candidate[]): readonly Finding[] {
  const hasRemedy = (f: Finding): boolean => f.remedy !== GO_TO_LINE.remedy;
  const groups = new Map<string, { first: Finding; pods: Set<string>; places: Set<string> }>();
  for (const { identity, finding } of candidates) {
    const {
      first = finding,
      pods = new Set<string>(),
      places = new Set<string>(),
    } = groups.get(identity) ?? {};
    const leads = hasRemedy(finding) && !hasRemedy(first);
    if (leads) groups.delete(identity);
    groups.set(identity, { first: leads ? finding : first, pods, places });
    for (const pod of finding.pods) if (pods.size < KEYS_MAX) pods.add(pod);
    if (places.size < KEYS_MAX) places.add(finding.at);
  }
  return [...groups.values()].map(({ first, pods, places }) => {
    places.delete(first.at);
    return { ...first, pods: [...pods], ...(places.size > 0 && { alsoAt: [...places] }) };
  });
}

/**
 * Finds what is broken among a source's objects. The result depends only on its present state and
 * its observed calls. An object is examined again only when something that its rules read changes.
 */
export class Diagnosis {
  static readonly #known = new WeakMap<Source, Diagnosis>();
  readonly #sources: Sources;
  readonly #examined = new Map<string, Examination>();
  /** The keys of examined objects, by a key or tag that their rules have read. */
  readonly #readers = new Map<string, Set<string>>();
  /** The keys of the objects that have candidates, and of those that wait for a time. */
  readonly #faulty = new Set<string>();
  readonly #waiting = new Set<string>();
  #order: ReadonlyMap<string, number> | undefined;
  #now = 0;

  static of(source: Source): Diagnosis {
    const diagnosis = this.#known.get(source) ?? new Diagnosis(source);
    this.#known.set(source, diagnosis);
    return diagnosis;
  }

  /** Returns the diagnosis unless it would be a large cluster's first, which takes seconds. */
  static ifCheap(source: Source): Diagnosis | undefined {
    return source.isLarge ? this.#known.get(source) : this.of(source);
  }

  constructor(source: Source) {
    this.#sources = new Sources(source);
  }

  /** The number of times that an object was indexed or read. */
  get visits(): number {
    return this.#sources.visits;
  }

  /** Returns the problems in the order in which a request meets them. */
  findings(): readonly Finding[] {
    const { source } = this.#sources;
    const machines = ClusterIndex.of(source);
    const moment = { sources: this.#sources, machines, now: source.now };
    for (const key of this.#outdated(moment.now)) this.#examine(moment, key);
    this.#now = moment.now;
    if (this.#faulty.size === 0) return [];
    const all = [...this.#faulty].sort().flatMap((key) => this.#examined.get(key)!.candidates);
    const lasting = this.#earlierIdentities(moment);
    const shown = causesOnly(all).filter((c) => lasting.has(c.identity));
    const place = ({ finding }: Candidate): number =>
      (this.#order ??= requestOrder(this.#examined)).get(finding.at) ?? 0;
    return toldApart(merged(shown.sort((a, b) => place(a) - place(b) || a.rank - b.rank)));
  }

  /** Returns the problems with the evidence of the present, for readers that do not wait until a fault has lasted. */
  withEvidence(): { readonly findings: readonly Finding[]; readonly evidence: Evidence } {
    return { findings: this.findings(), evidence: this.evidence() };
  }

  /** Returns the evidence of the moment at which `findings` was last called. */
  evidence(): Evidence {
    const machines = ClusterIndex.of(this.#sources.source);
    return new Evidence({ sources: this.#sources, machines, now: this.#now });
  }

  #outdated(now: number): ReadonlySet<string> {
    const keys = new Set<string>();
    for (const tag of this.#sources.update(this.#readers)) {
      if (subjectKind(this.#sources.index.objects.get(tag))) keys.add(tag);
      for (const key of this.#readers.get(tag) ?? []) keys.add(key);
    }
    for (const key of now < this.#now ? this.#examined.keys() : this.#waiting) {
      const { from, until } = this.#examined.get(key)!;
      if (now < from || now >= until) keys.add(key);
    }
    return keys;
  }

  #examine(moment: Moment, key: string): void {
    const old = this.#examined.get(key);
    for (const tag of old?.reads ?? []) {
      const readers = this.#readers.get(tag)!;
      if (readers.delete(key) && readers.size === 0) this.#readers.delete(tag);
    }
    for (const keys of [this.#examined, this.#faulty, this.#waiting]) keys.delete(key);
    const result = subjectKind(this.#sources.index.objects.get(key)) && examine(moment, key);
    if (result?.next.join() !== old?.next.join()) this.#order = undefined;
    if (!result) return;
    this.#examined.set(key, result);
    for (const tag of result.reads) {
      this.#readers.set(tag, (this.#readers.get(tag) ?? new Set()).add(key));
    }
    if (result.candidates.length > 0) this.#faulty.add(key);
    if (result.until < Infinity) this.#waiting.add(key);
  }

  /** Returns the identities of the candidates that the faulty objects had `LASTED_US` ago. */
  #earlierIdentities(present: Moment): ReadonlySet<string> {
    const { source, index } = this.#sources;
    const now = present.now - LASTED_US;
    const earlier = earlierObjects(source, now);
    const affected = new Set<string>();
    for (const [key, old] of earlier) {
      const tags = [old, index.objects.get(key)].flatMap((o) => (o ? tagsOf(o) : []));
      for (const tag of [key, ...tags]) affected.add(tag);
    }
    const readers = new Set([...affected].flatMap((tag) => [...(this.#readers.get(tag) ?? [])]));
    const candidates = [...this.#faulty].flatMap((key) => {
      const known = this.#examined.get(key)!;
      const isSame = known.from <= now && !readers.has(key);
      return (isSame ? known : examine({ ...present, now, earlier }, key)).candidates;
    });
    return new Set(candidates.map((c) => c.identity));
  }
}
