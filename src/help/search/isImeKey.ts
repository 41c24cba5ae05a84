/** Safari ends a composition before it reports the key that ended it, and gives that key this code. */
const IME_KEY_CODE = 229;

/** Returns whether a key belongs to an input method, such as the Enter that completes a Korean syllable. */
export function isImeKey(event: { isComposing: boolean; keyCode: number }): boolean {
  return event.isComposing || event.keyCode === IME_KEY_CODE;
}
