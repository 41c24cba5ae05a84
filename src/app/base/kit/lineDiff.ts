import { lineEdits } from '../../../engine/shell/text/lineChanges.ts';

/** A line of a comparison. */
export interface DiffLine {
  readonly kind: 'same' | 'added' | 'removed' | 'folded';
  /** The line or, for `folded`, the number of omitted lines. */
  readonly text: string;
}

const KINDS = { ' ': 'same', '+': 'added', '-': 'removed' } as const;

/** Compares two texts line by line. */
export function lineDiff(before: string, after: string): readonly DiffLine[] {
  const a = before === '' ? [] : before.trimEnd().split('\n');
  const b = after === '' ? [] : after.trimEnd().split('\n');
  return lineEdits(a, b).map((e) => ({
    kind: KINDS[e.mark],
    text: e.mark === '+' ? b[e.b]! : a[e.a]!,
  }));
}

/** Lines shown around a change. */
const CONTEXT = 3;

/** Leaves out what is equal and far from any change. */
export function folded(lines: readonly DiffLine[]): readonly DiffLine[] {
  const near = lines.map((_, i) =>
    lines.slice(Math.max(0, i - CONTEXT), i + CONTEXT + 1).some((l) => l.kind !== 'same'),
  );
  const out: DiffLine[] = [];
  let hidden = 0;
  const flush = (): void => {
    if (hidden > 0) out.push({ kind: 'folded', text: String(hidden) });
    hidden = 0;
  };
  lines.forEach((l, i) => {
    if (!near[i]) {
      hidden++;
      return;
    }
    flush();
    out.push(l);
  });
  flush();
  return out;
}
