/** Returns the text of a node, with its code in backticks. */
function markupOf(node: Node): string {
  if (!(node instanceof Element)) return node.textContent ?? '';
  if (node.matches('button, .sr, [aria-hidden], [data-hint]')) return '';
  const inner = [...node.childNodes].map(markupOf).join('');
  return node.matches('code') ? `\`${inner}\`` : inner;
}

/** Returns the caption that the page shows. If it begins with a bold sentence, that is the title. */
export function readCaption(): { readonly title: string; readonly text: string } {
  const caption = document.querySelector('[data-id="caption"]');
  const bold = caption?.querySelector('b');
  const [whole, first] = [caption ? markupOf(caption).trim() : '', bold ? markupOf(bold) : ''];
  const title = whole.startsWith(first) && /[.!?]$/.test(first) ? first : '';
  return { title, text: whole.slice(title.length).replaceAll(/\s+/g, ' ').trim() };
}
