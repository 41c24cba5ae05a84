/** Returns the value of `?lecture=` for the class on a chapter. */
export function className(course: string, chapter: string): string {
  return `class:${course}:${chapter}`;
}

/** Returns the IDs in such a name, or undefined for any other lecture. */
export function readClassName(
  name: string,
): { readonly course: string; readonly chapter: string } | undefined {
  const [, course, chapter] = /^class:(.+):([^:]+)$/.exec(name) ?? [];
  return course && chapter ? { course, chapter } : undefined;
}
