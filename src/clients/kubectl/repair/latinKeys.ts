import { keystrokes } from '../../../protocol/keystrokes.ts';

const KOREAN = 'ㅂㅈㄷㄱㅅㅛㅕㅑㅐㅔㅁㄴㅇㄹㅎㅗㅓㅏㅣㅋㅌㅊㅍㅠㅜㅡㅃㅉㄸㄲㅆㅒㅖ';
const LATIN = 'qwertyuiopasdfghjklzxcvbnmQWERTOP';

/** Returns what the keys of a word would have typed with the Korean input method off. Most capitals are lost. */
export function latinKeys(word: string): string {
  return word.replace(/[ㄱ-ㅣ가-힣]+/g, (hangul) => {
    // Unicode has these two pairs only as archaic initials.
    const letters = hangul.replaceAll('ㅀ', 'ㄹㅎ').replaceAll('ㅄ', 'ㅂㅅ').normalize('NFKD');
    return Array.from(keystrokes(letters), (key) => LATIN[KOREAN.indexOf(key)] ?? key).join('');
  });
}

/** Returns whether a word has a Korean letter outside of a syllable. Informal Korean has them too (ㅋㅋ), so this proves nothing about free text. */
export function hasLoneLetter(word: string): boolean {
  return /[ㄱ-ㅣ]/.test(word);
}
