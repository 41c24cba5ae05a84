/** Copies through a selection: for pages without a clipboard of their own, as on plain http. */
function copySelected(text: string): boolean {
  const mark = document.createElement('span');
  mark.textContent = text;
  mark.style.cssText =
    'position: fixed; white-space: pre; clip-path: inset(50%); user-select: text';
  document.body.append(mark);
  const selection = window.getSelection();
  const before = selection?.rangeCount ? selection.getRangeAt(0) : undefined;
  const range = document.createRange();
  range.selectNodeContents(mark);
  selection?.removeAllRanges();
  selection?.addRange(range);
  // Copy the exact text, not the browser's serialisation of the selection.
  const write = (e: ClipboardEvent): void => {
    e.clipboardData?.setData('text/plain', text);
    e.preventDefault();
    e.stopPropagation();
  };
  window.addEventListener('copy', write, { capture: true, once: true });
  let done = false;
  try {
    // Deprecated, and the only way there is without a secure context.
    done = document.execCommand('copy');
  } catch {
    done = false;
  }
  window.removeEventListener('copy', write, { capture: true });
  mark.remove();
  selection?.removeAllRanges();
  if (before) selection?.addRange(before);
  return done;
}

/** Copies a text; returns false when the browser lets no script do that. */
export async function copyText(text: string): Promise<boolean> {
  try {
    // Missing outside of secure contexts, despite the types.
    if (typeof navigator.clipboard?.writeText === 'function') {
      await navigator.clipboard.writeText(text);
      return true;
    }
  } catch {
    // The Clipboard API refused; copying a selection may still work.
  }
  return copySelected(text);
}
