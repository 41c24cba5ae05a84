/** A ref that scrolls a new message into view. On a phone, only a part of the editor is visible. */
export function reveal(message: HTMLElement | null): void {
  message?.scrollIntoView({ block: 'nearest' });
}
