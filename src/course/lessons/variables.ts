/** The values of the `let` entries of a task and of the tasks before it. */
export type Variables = Readonly<Record<string, string>>;

const REFERENCE = /\$\{\{\s*(\w+)\s*\}\}/g;

/** Returns the names that a text refers to as `${{ name }}`. */
export function variablesIn(text: string): readonly string[] {
  return [...text.matchAll(REFERENCE)].map((m) => m[1]!);
}

/** Replaces the references in a text. A variable without a value becomes `…`. */
export function fill(text: string, vars: Variables): string {
  return text.replace(REFERENCE, (_, name: string) =>
    Object.hasOwn(vars, name) ? vars[name]! : '…',
  );
}

/** Replaces the references to these variables, and keeps all others. */
export function fillKnown(text: string, vars: Variables): string {
  return text.replace(REFERENCE, (reference, name: string) =>
    Object.hasOwn(vars, name) ? vars[name]! : reference,
  );
}
