import { director } from '../../base/stores/Director.ts';
import type { TerminalSession } from './TerminalSession.ts';

/**
 * Skips the captions that hold up a command while the user types the next one. That ends with the
 * focus, because a watch may run for a whole class with a stray key after it.
 */
export function hurryWhileTyping(
  terminal: Element,
  session: TerminalSession,
  signal: AbortSignal,
): void {
  let release: (() => void) | undefined;
  const update = (): void => {
    if (!signal.aborted && session.isTypingAhead && terminal.contains(document.activeElement)) {
      release ??= director.hurry();
      return;
    }
    release?.();
    release = undefined;
  };
  for (const type of ['focusin', 'focusout']) terminal.addEventListener(type, update, { signal });
  signal.addEventListener('abort', session.subscribe(update));
  signal.addEventListener('abort', update);
  update();
}
