import type { WhyAnswer } from '../../../protocol/answers.ts';

/** One row of a scheduler's table, as it is played on the map. */
export interface WalkRow {
  readonly point: 'all' | 'sample' | 'filter' | 'score' | 'total';
  readonly plugin: string;
  /** Machines that drop out in this row. */
  readonly out: ReadonlySet<string>;
  readonly reasons: readonly string[];
  /** Machines that are left after it. */
  readonly left: number;
  /** Sums of points up to this row, by machine; empty until a plugin scores. */
  readonly points: ReadonlyMap<string, number>;
}

/** The rows of a table in the order in which the scheduler goes through them. */
export interface Walk {
  readonly rows: readonly WalkRow[];
  /** Highest total: the length of a whole bar. */
  readonly most: number;
  readonly best: ReadonlySet<string>;
  readonly chosen: string;
}

/** One machine's state at a row. */
export interface Fate {
  readonly state: 'in' | 'leaves' | 'out' | 'best';
  /** The filter that refused it. */
  readonly plugin: string;
  readonly points: number | undefined;
  /** Points against the highest total, 0 … 1. */
  readonly share: number;
}

interface Refusal {
  readonly plugin: string;
  readonly reasons: readonly string[];
  readonly nodes: readonly string[];
}

type Scores = NonNullable<WhyAnswer['table']>['scores'];

interface Verdicts {
  readonly nodes: number;
  /** Nodes that the scheduler did not examine, because it had found enough. */
  readonly skipped?: readonly string[];
  readonly refused: readonly Refusal[];
  readonly feasible: readonly string[];
  readonly scores: Scores;
  readonly best: readonly string[];
  readonly chosen: string;
}

function pastVerdicts(a: WhyAnswer): Verdicts | undefined {
  const d = a.decision;
  if (!d) return undefined;
  const refused = d.refused.map(({ status, nodes }) => ({ ...status, nodes }));
  const named = new Set([...d.feasible, ...refused.flatMap((r) => r.nodes)]);
  const rest = (a.table?.nodes ?? []).filter((n) => !named.has(n));
  if (d.otherwise) refused.unshift({ ...d.otherwise, nodes: rest });
  const skipped = d.notSampled > 0 && !d.otherwise ? rest : [];
  return { ...d, skipped, refused, best: d.best, chosen: d.node ?? '' };
}

function currentVerdicts(a: WhyAnswer): Verdicts | undefined {
  const t = a.table;
  if (!t) return undefined;
  const name = (i: number): string => t.nodes[i]!;
  const refused = t.first.flatMap((s, i) => (s ? [{ ...s, nodes: [name(i)] }] : []));
  const best = t.best.map(name);
  const chosen = best.length === 1 ? best[0]! : '';
  const { scores } = t;
  return { nodes: t.nodes.length, refused, feasible: t.feasible.map(name), scores, best, chosen };
}

function filterRows(verdicts: Verdicts, order: readonly string[]): WalkRow[] {
  const byPlugin = new Map<string, Refusal[]>();
  for (const r of verdicts.refused) {
    if (!byPlugin.has(r.plugin)) byPlugin.set(r.plugin, []);
    byPlugin.get(r.plugin)!.push(r);
  }
  const plugins = [...byPlugin.keys()].toSorted((x, y) => order.indexOf(x) - order.indexOf(y));
  let left = verdicts.nodes - (verdicts.skipped?.length ?? 0);
  return plugins.map((plugin) => {
    const own = byPlugin.get(plugin)!;
    const out = new Set(own.flatMap((r) => r.nodes));
    left -= out.size;
    const reasons = [...new Set(own.flatMap((r) => r.reasons))];
    return { point: 'filter', plugin, out, reasons, left, points: new Map() };
  });
}

const NOBODY: ReadonlySet<string> = new Set();

function scoreRows({ scores, feasible }: Verdicts): WalkRow[] {
  const sums = feasible.map(() => 0);
  const given = scores.filter((s) => s.normalized.some((n) => n > 0));
  return given.map(({ plugin, weight, normalized }) => {
    for (let i = 0; i < sums.length; i++) sums[i]! += normalized[i]! * weight;
    const points = new Map(feasible.map((n, i) => [n, sums[i]!]));
    return { point: 'score', plugin, out: NOBODY, reasons: [], left: feasible.length, points };
  });
}

/** Returns the walk through a Pod's table, at decision time or for the current state. */
export function walkOf(a: WhyAnswer, time: 'then' | 'now'): Walk | undefined {
  const verdicts = (time === 'then' ? pastVerdicts(a) : undefined) ?? currentVerdicts(a);
  if (!verdicts) return undefined;
  const order = a.table?.filters.map((f) => f.plugin) ?? [];
  const base = { reasons: [], out: NOBODY, plugin: '' };
  const all: WalkRow = { ...base, point: 'all', left: verdicts.nodes, points: new Map() };
  const out = new Set(verdicts.skipped);
  const sample: WalkRow[] =
    out.size > 0 ? [{ ...all, point: 'sample', out, left: verdicts.nodes - out.size }] : [];
  const middle = [...sample, ...filterRows(verdicts, order), ...scoreRows(verdicts)];
  const points = middle.at(-1)?.points ?? new Map<string, number>();
  const total: WalkRow = { ...base, point: 'total', left: verdicts.feasible.length, points };
  const best = new Set(verdicts.best.length > 0 ? verdicts.best : verdicts.feasible);
  const chosen = verdicts.chosen || (best.size === 1 ? [...best][0]! : '');
  return { rows: [all, ...middle, total], most: Math.max(1, ...points.values()), best, chosen };
}

/** Returns a machine's state at a row of the walk. */
export function fateOf(w: Walk, row: number, machine: string): Fate {
  const at = Math.min(row, w.rows.length - 1);
  const { point, points } = w.rows[at]!;
  const left = w.rows.findIndex((r) => r.out.has(machine));
  if (left >= 0 && left <= at) {
    const state = left === at && point === 'filter' ? 'leaves' : 'out';
    return { state, plugin: w.rows[left]!.plugin, points: undefined, share: 0 };
  }
  const own = points.get(machine);
  const wins = point === 'total' && (w.chosen === '' ? w.best.has(machine) : w.chosen === machine);
  const share = (own ?? 0) / w.most;
  return { state: wins ? 'best' : 'in', plugin: '', points: own, share };
}
