/** A selector with its declarations. A rule with rules inside it is always kept. */
const RULE = /(?<=^|[{};])([^{};@]+)\{[^{}]*\}/g;
const BRACKETED = /\([^()]*\)|\[[^\]]*\]/g;
const CLASS = /(?<=\.)[A-Za-z_-][\w-]*/g;

/** What is in brackets may be negated or be one of several choices, so it rules nothing out. */
function mayMatch(selectors: string, classes: ReadonlySet<string>): boolean {
  const plain = selectors.replace(BRACKETED, '');
  if (plain !== selectors) return mayMatch(plain, classes);
  return plain
    .split(',')
    .some((one) => one.match(CLASS)?.every((name) => classes.has(name)) ?? true);
}

/**
 * Returns a style sheet for an image whose elements have these classes. An image has no window of its
 * own, loads no fonts, and has SVG as its root.
 */
export function imageStyles(
  css: string,
  classes: ReadonlySet<string>,
  matches: (query: string) => boolean,
): string {
  return css
    .replace(/\/\*[^]*?\*\/|@font-face\s*\{[^}]*\}/g, '')
    .replace(RULE, (rule, selectors: string) => (mayMatch(selectors, classes) ? rule : ''))
    .replaceAll(':root', 'html')
    .replace(
      /@media\b([^{;]+)\{/g,
      (_, query: string) => `@media ${matches(query.trim()) ? 'all' : 'not all'}{`,
    );
}
