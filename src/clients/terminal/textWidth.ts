/** Characters that take two columns: Hangul, kana, Han, full-width forms, emoji. */
const WIDE =
  /[\u1100-\u115f\u2e80-\u303e\u3041-\u33ff\u3400-\u4dbf\u4e00-\u9fff\ua960-\ua97f\uac00-\ud7a3\uf900-\ufaff\ufe30-\ufe6f\uff00-\uff60\uffe0-\uffe6\u{20000}-\u{3fffd}\p{Emoji_Presentation}]/u;

/** Characters that are drawn into the one before: accents, joiners, vowels of old Hangul. */
const JOINED = /[\p{Mn}\p{Me}\u1160-\u11ff\u200b-\u200f]/u;

/** Columns that a character takes in a terminal. */
function columns(character: string): 0 | 1 | 2 {
  if (character < '\u0300') return 1;
  if (JOINED.test(character)) return 0;
  return WIDE.test(character) ? 2 : 1;
}

/** Columns that a text takes in a terminal. */
export function textWidth(text: string): number {
  let width = 0;
  for (const c of text) width += columns(c);
  return width;
}

/**
 * The same widths for xterm, which by default gives an emoji one column. A character's properties
 * are a number: the lowest bit is set if it joins the previous character, and the higher bits hold
 * its width.
 */
export const UNICODE_WIDTHS = {
  version: 'kubarium',
  wcwidth: (codePoint: number): 0 | 1 | 2 =>
    codePoint < 32 || (codePoint >= 0x7f && codePoint < 0xa0)
      ? 0
      : columns(String.fromCodePoint(codePoint)),
  charProperties(codePoint: number, before: number): number {
    const own = this.wcwidth(codePoint);
    const widthBefore = (before >> 1) & 3;
    return own === 0 && widthBefore > 0 ? (widthBefore << 1) | 1 : own << 1;
  },
};
