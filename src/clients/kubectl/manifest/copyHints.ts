import type { OddText } from './oddText.ts';
import { oddText } from './oddText.ts';

const HINTS: Readonly<Record<OddText['code'], string>> = {
  utf16: 'the file is encoded as UTF-16 but was read as UTF-8. Save it as UTF-8',
  fence: 'this Markdown code fence is not valid YAML. Remove the line',
  template: '{{ … }} is a template placeholder, as used by Helm or Jinja. Replace it with a value',
  command:
    'this is a shell command, not part of the manifest. Remove it, or paste the whole text into the terminal',
  slashes: 'YAML comments start with #. Replace // with #',
  tabs: 'YAML does not allow tabs for indentation. Replace them with spaces',
  blanks:
    'this line contains special characters that look like spaces. Replace them with ordinary spaces',
  dashes: 'this list item starts with a long dash. Replace it with a hyphen (-)',
  quotes: 'YAML treats curly quotes as part of the value. Replace them with straight quotes',
  notText:
    'YAML reads this value as a number, a boolean, or null. Put it in quotes to make it a string',
};

/** Returns one line for each likely cause of a refused manifest. Real kubectl prints none. */
export function copyHints(text: string, source: string): readonly string[] {
  return oddText(text.replace(/^\uFEFF/, '').split(/\r\n?|\n/)).map(
    ({ code, line }) => `hint: ${source}, line ${line}: ${HINTS[code]}\n`,
  );
}
