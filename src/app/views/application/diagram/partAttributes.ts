import type { ObjectPart } from '../../../base/stores/matchStore.ts';

/** Returns the attributes by which a click finds the value that an element shows. */
export const partAttributes = (part: ObjectPart | undefined) =>
  part && { 'data-part': part.is, 'data-of': part.key, 'data-value': part.text };

/** Returns the value that an event's target shows. */
export function partAt(target: Element): ObjectPart | undefined {
  const { part, of = '', value = '' } = target.closest<HTMLElement>('[data-part]')?.dataset ?? {};
  return part ? { key: of, is: part as ObjectPart['is'], text: value } : undefined;
}
