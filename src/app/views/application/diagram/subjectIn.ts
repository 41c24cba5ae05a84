import { boundsOf, type Rect } from '../../../base/kit/geometry.ts';
import type { Placed } from './layout/places.ts';

/** The drawn part of an action's subject. */
export interface Subject {
  /** It changes when other objects are meant, but not when Pods come and go. */
  readonly id: string;
  readonly box: Rect;
}

/** Returns a subject with its open rule, or only the rule if both are higher than the room. */
export function withRule(subject: Subject | undefined, rule: Subject | undefined, height: number) {
  if (!rule) return subject;
  const both = boundsOf([rule.box, subject?.box ?? rule.box]);
  return { id: `${rule.id} ${subject?.id}`, box: both.h > height ? rule.box : both };
}

/** Returns where some objects are, or their outlines; undefined if none of them is drawn. */
export function subjectIn(frames: readonly Placed[], keys: readonly string[]): Subject | undefined {
  const wanted = new Set(keys);
  const drawn = frames.flatMap(({ sheet, top }) =>
    sheet.things
      .filter(({ id, within }) => wanted.has(id) && !wanted.has(within ?? ''))
      .map(({ id, box }) => ({ id, box: { ...box, y: box.y + top } })),
  );
  if (drawn.length === 0) return undefined;
  return { id: drawn.map(({ id }) => id).join(), box: boundsOf(drawn.map(({ box }) => box)) };
}
