const JAMO = /^[\u3131-\u318e]$/;
const HANGUL = /^[\u3131-\u318e\uac00-\ud7a3]+$/;
const BACKSPACE = '\x7f';

/**
 * Passes on what Apple's Korean input types. It sends no composition events, but edits the last
 * syllable in the field: macOS replaces it, and iPadOS deletes it and inserts the next. xterm reads
 * only insertions, and would take the keys of single letters for text.
 */
export function passAppleHangul(terminal: HTMLElement, type: (data: string) => void): void {
  let isLetter = false;
  const onKey = (e: KeyboardEvent): void => {
    isLetter = JAMO.test(e.key) && !e.isComposing && !e.ctrlKey && !e.metaKey && !e.altKey;
    if (isLetter) e.stopPropagation();
  };
  const onInput = (e: Event): void => {
    const { inputType, data, isComposing } = e as InputEvent;
    if (isComposing) return;
    if (inputType === 'insertReplacementText' && HANGUL.test(data ?? '')) type(BACKSPACE + data);
    else if (inputType === 'deleteContentBackward' && isLetter) type(BACKSPACE);
  };
  terminal.addEventListener('keydown', onKey, true);
  terminal.addEventListener('keypress', onKey, true);
  terminal.addEventListener('input', onInput, true);
}
