import { memoize } from '../../sim/memoize.ts';
import type { PMap } from '../../sim/PMap.ts';
import type { SimTime } from '../../sim/time.ts';
import type { NodeJudgement } from '../netfilter/judgeAtNode.ts';
import type { RuleHit } from '../netfilter/Netfilter.ts';
import type { Tuple } from './Conntrack.ts';
import { lineId } from './lineId.ts';

/** Number of most recent new connections that are logged. */
const KEPT = 12;

/** A new connection as the rules of a node judged it. */
export interface Judged {
  readonly at: SimTime;
  /** The packet before and after the rules. */
  readonly asked: Tuple;
  readonly sent: Tuple;
  readonly end: NodeJudgement['end'];
  /** Ids of the lines that matched, in their order. */
  readonly lines: readonly string[];
  /** The line by which it got its destination, or was refused; '' for none. */
  readonly decided: string;
}

/** State of a log, part of a kernel's. */
export interface RuleLogState {
  /** New connections by the lines that they matched, joined with line feeds. */
  readonly matched: PMap<string, number>;
  judged: readonly Judged[];
}

/** Derived: the ids of a chain's lines. The same string is found faster than an equal one. */
const idsOf = memoize((_table) => memoize((_chain): string[] => []));

/** Adds the lines of a match: the rule, and the entry that a map or scheduler chose. */
function addLines(lines: string[], { table, chain, index, entry }: RuleHit): string[] {
  if (table !== 'ipvs') lines.push((idsOf(table)(chain)[index] ??= lineId(table, chain, index)));
  if (entry) lines.push(lineId(entry.table, entry.group, entry.key));
  return lines;
}

/** Returns the ids of the lines that a packet matched, in order. */
export function matchedLines({ steps }: NodeJudgement): readonly string[] {
  const lines: string[] = [];
  for (const { result } of steps) for (const hit of result.hits) addLines(lines, hit);
  return lines;
}

/** Returns the match that rejected the packet, otherwise the one that set its destination. */
function decidingHit({ steps }: NodeJudgement): RuleHit | undefined {
  const refused = steps.find((s) => s.result.verdict !== 'ACCEPT');
  return refused ? refused.result.hits.at(-1) : steps.find((s) => s.result.to)?.result.by;
}

interface Lines extends Pick<Judged, 'lines' | 'decided'> {
  /** The key in `matched`. */
  readonly key: string;
}

/** Derived: many connections get the same judgement from a `JudgementCache`. */
const knownLines = new WeakMap<NodeJudgement, Lines>();

function linesOf(j: NodeJudgement): Lines {
  let known = knownLines.get(j);
  if (!known) {
    const hit = decidingHit(j);
    const lines = matchedLines(j);
    known = { lines, key: lines.join('\n'), decided: hit ? addLines([], hit).at(-1)! : '' };
    knownLines.set(j, known);
  }
  return known;
}

/**
 * Records how a node's rules handled new connections since they were written: the packet counters
 * of `iptables -v`, and the lines that the newest connections matched. Real nftables and ipvs have
 * fewer counters. Later packets use connection tracking and are not counted, as in Linux.
 */
export class RuleLog {
  readonly #state: RuleLogState;

  constructor(state: RuleLogState) {
    this.#state = state;
  }

  clear(): void {
    this.#state.matched.clear();
    this.#state.judged = [];
  }

  count(lines: readonly string[]): void {
    const { matched } = this.#state;
    for (const id of lines) matched.set(id, (matched.get(id) ?? 0) + 1);
  }

  /** Returns the number of new connections by line. */
  counts(): Readonly<Record<string, number>> {
    const counts: Record<string, number> = {};
    this.#state.matched.forEach((count, key) => {
      for (const id of key.split('\n')) counts[id] = (counts[id] ?? 0) + count;
    });
    return counts;
  }

  note(at: SimTime, asked: Tuple, sent: Tuple, j: NodeJudgement): void {
    const { lines, key, decided } = linesOf(j);
    if (lines.length === 0) return;
    this.#add({ at, asked, sent, end: j.end, lines, decided }, key);
  }

  /** Notes the entries that an eBPF program has read. `sent` is undefined if it found no backend. */
  noteLookup(at: SimTime, asked: Tuple, sent: Tuple | undefined, lines: readonly string[]): void {
    const end = sent ? 'FORWARD' : 'REJECT';
    const decided = lines.at(-1)!;
    this.#add({ at, asked, sent: sent ?? asked, end, lines, decided }, lines.join('\n'));
  }

  #add(newest: Judged, key: string): void {
    this.count([key]);
    const old = this.#state.judged;
    const judged = Array<Judged>(Math.min(KEPT, old.length + 1));
    judged[0] = newest;
    for (let i = 1; i < judged.length; i++) judged[i] = old[i - 1]!;
    this.#state.judged = judged;
  }
}
