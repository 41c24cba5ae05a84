/** A heading above this distance from the top of the window begins the current section, px. */
const READING_LINE = 120;

/** Opens the outline if it has its own column, and marks the section that is being read. */
export function connectOutline(): void {
  const outline = document.querySelector<HTMLDetailsElement>('.outline details');
  if (!outline) return;
  const wide = matchMedia('(min-width: 1200px)');
  outline.open = wide.matches;
  wide.addEventListener('change', () => (outline.open = wide.matches));

  const links = outline.querySelectorAll('a');
  const headings = [...document.querySelectorAll('article :is(h2, h3)')];
  const mark = (): void => {
    const isAtEnd = scrollY > 0 && scrollY + innerHeight >= document.body.scrollHeight - 1;
    const current = headings.findLastIndex(
      (heading) => isAtEnd || heading.getBoundingClientRect().top < READING_LINE,
    );
    links.forEach((link, at) => link.setAttribute('aria-current', String(at === current)));
  };
  window.addEventListener('scroll', mark, { passive: true });
  mark();
}
