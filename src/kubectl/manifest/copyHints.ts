import type { OddText } from './oddText.ts';
import { oddText } from './oddText.ts';

const HINTS: Readonly<Record<OddText['code'], string>> = {
  utf16: 'the text is UTF-16 that was read as UTF-8; save the file as UTF-8',
  fence: 'the code fence belongs to Markdown; remove it',
  template: '{{ … }} is a placeholder of a template (Helm, Jinja); replace it with its value',
  command: 'this is a shell command around the manifest; remove it, or paste all into the terminal',
  slashes: 'comments begin with # here, not with //',
  tabs: 'YAML allows only spaces in the indentation; replace the tabs',
  blanks: 'there are characters that only look like spaces; replace them with spaces',
  dashes: 'the list mark is a long dash; replace it with a hyphen',
  quotes: 'typographic quotes are part of the text; replace them with straight quotes',
  notText: 'the value is read as a number, a boolean or null; put it in quotes',
};

/** Returns one line for each likely cause of a refused manifest. Real kubectl prints none. */
export function copyHints(text: string, source: string): readonly string[] {
  return oddText(text.replace(/^\uFEFF/, '').split(/\r\n?|\n/)).map(
    ({ code, line }) => `hint: ${source}, line ${line}: ${HINTS[code]}\n`,
  );
}
