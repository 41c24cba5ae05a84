import type { LabelSelector } from '../meta/ObjectMeta.ts';
import type { Labels, Requirement } from './Requirement.ts';
import { matches, requirementOf } from './Requirement.ts';

const NO_LABELS: Labels = {};

/** A parsed label selector. Models: apimachinery pkg/labels Selector */
export class Selector {
  /** Undefined: matches nothing. Empty: matches everything. */
  readonly requirements: readonly Requirement[] | undefined;
  #signature: string | undefined;

  constructor(requirements: readonly Requirement[] | undefined) {
    this.requirements = requirements;
  }

  /** Whether it has no requirements and so matches everything; `NOTHING` is not empty. */
  get empty(): boolean {
    return this.requirements?.length === 0;
  }

  matches(labels: Labels | undefined): boolean {
    return this.requirements !== undefined && matches(this.requirements, labels ?? NO_LABELS);
  }

  /** Returns this selector with more requirements; `NOTHING` stays unchanged. */
  with(more: readonly Requirement[]): Selector {
    return this.requirements ? new Selector([...this.requirements, ...more]) : this;
  }

  /** Text that is equal for selectors that match the same labels for the same reasons. */
  get signature(): string {
    if (!this.requirements) return '!';
    this.#signature ??= this.requirements
      .map((r) => `${r.key} ${r.op} ${r.values.toSorted().join(',')}`)
      .toSorted()
      .join(';');
    return this.#signature;
  }
}

/** Matches no labels. */
export const NOTHING = new Selector(undefined);

/** Requirements that labels equal these, in the order of keys. */
export function equalities(labels: Labels): Requirement[] {
  return Object.keys(labels)
    .sort()
    .map((key) => ({ key, op: 'in' as const, values: [labels[key]!] }));
}

/** Cache of parsed selectors; updated objects keep theirs. Derived, not state. */
const parsed = new WeakMap<LabelSelector, Selector>();

/** Parses a selector; absent matches nothing. Models: meta/v1 LabelSelectorAsSelector */
export function selectorOf(s: LabelSelector | undefined): Selector {
  if (!s) return NOTHING;
  let selector = parsed.get(s);
  if (!selector) parsed.set(s, (selector = newSelector(s)));
  return selector;
}

function newSelector(s: LabelSelector): Selector {
  const requirements = equalities(s.matchLabels ?? NO_LABELS);
  for (const e of s.matchExpressions ?? []) requirements.push(requirementOf(e));
  return new Selector(requirements);
}
