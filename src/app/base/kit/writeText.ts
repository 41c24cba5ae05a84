/** Writes an element's only text in place: another text node would have its surroundings laid out anew. */
export function writeText(el: Element, text: string): void {
  const node = el.firstChild;
  if (!node) el.textContent = text;
  else if (node.nodeValue !== text) node.nodeValue = text;
}
