import type { CourseItem, ItemKind } from '../../../../course/lessons/course/Syllabus.ts';

/** Returns the key of the item that a URL names: by `ID` if it is built in, or else by `COURSE/ID`. */
export function itemKeyOf(kind: ItemKind, nameInUrl: string): string {
  return `${kind}/${nameInUrl}`;
}

/** Returns the name of an item in a URL. */
export function itemName({ kind, key }: CourseItem): string {
  return key.slice(kind.length + 1);
}
