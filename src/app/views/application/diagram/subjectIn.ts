import { objectOfRow } from '../../../../protocol/gateways.ts';
import { boundsOf, clamp, type Rect } from '../../../base/kit/geometry.ts';
import type { Thing } from './layout/Drawing.ts';
import type { Placed } from './layout/places.ts';

/** The drawn part of an action's subject. */
export interface Subject {
  /** It changes when other objects are meant, but not when Pods come and go. */
  readonly id: string;
  readonly box: Rect;
  /** The upper edge of the Gateways that its routes are attached to. */
  readonly parentsTop?: number;
}

/** Returns a subject with as much of its Gateways as fits a height. */
export function withParents({ id, box, parentsTop = box.y }: Subject, height: number): Subject {
  const above = clamp(box.y - parentsTop, 0, Math.max(0, height - box.h));
  // The camera follows an id, and a route is attached only after it was created.
  return { id: `${id} ${above}`, box: { ...box, y: box.y - above, h: box.h + above } };
}

function parentTops({ sheet, top }: Placed, routes: ReadonlySet<string>): number[] {
  const parents = sheet.routed.flatMap(({ from, to }) =>
    routes.has(to) && from.startsWith('Gateway/') ? objectOfRow(from) : [],
  );
  return sheet.things.flatMap(({ id, box }) => (parents.includes(id) ? box.y + top : []));
}

/** Returns a subject with its open rule, or only the rule if both are higher than the room. */
export function withRule(subject: Subject | undefined, rule: Subject | undefined, height: number) {
  if (!rule) return subject;
  const both = boundsOf([rule.box, subject?.box ?? rule.box]);
  return { id: `${rule.id} ${subject?.id}`, box: both.h > height ? rule.box : both };
}

/** Returns as many subjects together as fit a height. The first is always among them. */
export function asManyAsFit(subjects: readonly (Subject | undefined)[], height: number) {
  return subjects.reduce((all, next) => {
    if (!all || !next) return all ?? next;
    const box = boundsOf([all.box, next.box]);
    return box.h > height ? all : { id: `${all.id} ${next.id}`, box };
  }, undefined);
}

/** A NetworkPolicy is drawn as a plate on each gate, which has the gate's ID. */
const objectOf = ({ id, shape, key = id }: Thing): string => (shape === 'gate' ? key : id);

/** Returns where some objects are, or their outlines; undefined if none of them is drawn. */
export function subjectIn(frames: readonly Placed[], keys: readonly string[]): Subject | undefined {
  const wanted = new Set(keys);
  const drawn = frames.flatMap(({ sheet, top }) =>
    sheet.things
      .filter((thing) => wanted.has(objectOf(thing)) && !wanted.has(thing.within ?? ''))
      .map(({ id, box }) => ({ id, box: { ...box, y: box.y + top } })),
  );
  if (drawn.length === 0) return undefined;
  const bounds = boundsOf(drawn.map(({ box }) => box));
  const parentsTop = Math.min(bounds.y, ...frames.flatMap((frame) => parentTops(frame, wanted)));
  return { id: drawn.map(({ id }) => id).join(), box: bounds, parentsTop };
}
