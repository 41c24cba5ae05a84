/** A ref that scrolls its element into view when it is attached. */
export function reveal(row: Element | null): void {
  row?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
}
