import type { Node } from '../core/node/fields.ts';
import type { NodeSelectorTerm, PodSpec } from '../core/pod/fields.ts';
import type { Labels, Requirement } from './Requirement.ts';
import { matches, meets, requirementOf } from './Requirement.ts';
import { equalities } from './Selector.ts';

/** A valid term of a node selector. */
interface ParsedTerm {
  readonly labels: readonly Requirement[];
  readonly fields: readonly Requirement[];
}

const NO_LABELS: Labels = {};

/** Returns undefined for an empty or invalid term. */
function parseTerm(t: NodeSelectorTerm): ParsedTerm | undefined {
  const labels = (t.matchExpressions ?? []).map(requirementOf);
  const fields = (t.matchFields ?? []).map(requirementOf);
  if (labels.length + fields.length === 0) return undefined;
  const single = (r: Requirement) => (r.op === 'in' || r.op === 'notin') && r.values.length === 1;
  return fields.every(single) ? { labels, fields } : undefined;
}

function termMatches(t: ParsedTerm, labels: Labels, name: string): boolean {
  if (!matches(t.labels, labels)) return false;
  for (const r of t.fields) if (!meets(r, r.key === 'metadata.name' ? name : '')) return false;
  return true;
}

/**
 * A Pod's node requirements: its nodeSelector and the required node affinity.
 * Models: component-helpers scheduling/corev1/nodeaffinity RequiredNodeAffinity
 */
export class RequiredNodeAffinity {
  readonly #equal: readonly Requirement[];
  readonly #terms: readonly ParsedTerm[] | undefined;

  constructor(spec: Pick<PodSpec, 'nodeSelector' | 'affinity'> | undefined) {
    this.#equal = spec?.nodeSelector ? equalities(spec.nodeSelector) : [];
    const required = spec?.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
    this.#terms = required && parseTerms(required.nodeSelectorTerms ?? []);
  }

  /** Whether there are no requirements. */
  get empty(): boolean {
    return this.#equal.length === 0 && this.#terms === undefined;
  }

  matches(node: Node): boolean {
    const labels = node.metadata?.labels ?? NO_LABELS;
    for (const r of this.#equal) if (labels[r.key] !== r.values[0]) return false;
    if (!this.#terms) return true;
    const name = node.metadata?.name ?? '';
    for (const t of this.#terms) if (termMatches(t, labels, name)) return true;
    return false;
  }
}

function parseTerms(terms: readonly NodeSelectorTerm[]): ParsedTerm[] {
  return terms.map(parseTerm).filter((t) => t !== undefined);
}

/** Cache by the immutable spec. Derived, not state. */
const requiredBySpec = new WeakMap<PodSpec, RequiredNodeAffinity>();

/** Whether a node matches a Pod's nodeSelector and its required node affinity. */
export function matchesNode(spec: PodSpec, node: Node): boolean {
  if (!spec.nodeSelector && !spec.affinity) return true;
  let required = requiredBySpec.get(spec);
  if (!required) requiredBySpec.set(spec, (required = new RequiredNodeAffinity(spec)));
  return required.matches(node);
}

/** A node selector of its own: one of its terms must match. */
export class NodeSelector {
  readonly #terms: readonly ParsedTerm[];

  constructor(terms: readonly NodeSelectorTerm[]) {
    this.#terms = parseTerms(terms);
  }

  matches(labels: Labels, name: string): boolean {
    return this.#terms.some((t) => termMatches(t, labels, name));
  }
}

/** A preferred term as a Pod writes it. */
interface PreferredTerm {
  readonly weight?: number;
  readonly preference?: NodeSelectorTerm;
}

/** Weighted preferred terms. Models: nodeaffinity PreferredSchedulingTerms */
export class PreferredNodeAffinity {
  readonly #terms: readonly { readonly term: ParsedTerm; readonly weight: number }[];

  constructor(terms: readonly PreferredTerm[]) {
    const kept: { term: ParsedTerm; weight: number }[] = [];
    for (const t of terms) {
      const term = parseTerm(t.preference ?? {});
      if (term && t.weight) kept.push({ term, weight: t.weight });
    }
    this.#terms = kept;
  }

  /** Returns the total weight of the terms that match. */
  score(node: Node): number {
    const labels = node.metadata?.labels ?? NO_LABELS;
    const name = node.metadata?.name ?? '';
    let sum = 0;
    for (const t of this.#terms) if (termMatches(t.term, labels, name)) sum += t.weight;
    return sum;
  }
}
