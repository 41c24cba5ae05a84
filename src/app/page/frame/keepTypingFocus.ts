import type { MouseEvent } from 'react';

/** The rows of buttons that are pressed between two commands. */
const BETWEEN = ':is(.dock > .tabs, .lesson-tabs, .task-actions, .transport, .caption) > button';

/**
 * Keeps a clicked button from taking the focus, so that the spaces and the Enter of the next command
 * do not press it again. Undo never takes it.
 */
export function keepTypingFocus(e: MouseEvent): void {
  const button = (e.target as Element).closest(BETWEEN);
  const isTyping = document.activeElement?.closest('.terminal');
  if (button && (isTyping || button.matches('.undo'))) e.preventDefault();
}
