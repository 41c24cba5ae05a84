/**
 * The keys of a struct, `-` for the items of a list, or `*` for any key of a map. A scalar has none.
 * Each number is the index of another shape, or -1 for any content.
 */
export type Shape = Readonly<Record<string, number>>;

interface Shapes {
  /** By API version and kind: `apps/v1 Deployment`. */
  readonly kinds: Shape;
  readonly shapes: readonly Shape[];
}

const KEY_OR_END = /([^,:()]+)(?::(-?\d+)|(\())?|\)/g;

/**
 * Reads a text such as `v1 Pod(kind,metadata(name),status:-1),v1 Node(metadata:2)`. A key alone has
 * shape 0, a scalar. Each parenthesis begins the next shape, and a colon names one by its index.
 */
export function readShapes(text: string): Shapes {
  const kinds = {};
  const shapes: Shape[] = [{}];
  const open: Record<string, number>[] = [kinds];
  for (const [, key, index = 0, begins] of text.matchAll(KEY_OR_END)) {
    if (key === undefined) open.pop();
    else open.at(-1)![key] = begins ? shapes.length : Number(index);
    if (!begins) continue;
    const shape = {};
    shapes.push(shape);
    open.push(shape);
  }
  return { kinds, shapes };
}
