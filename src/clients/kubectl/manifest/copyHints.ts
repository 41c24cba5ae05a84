import { splitDocuments } from '../../../engine/kubectl/manifest/splitDocuments.ts';
import type { OddText } from './oddText.ts';
import { oddText } from './oddText.ts';
import { excerptAt } from './omissions.ts';

const HINTS: Readonly<Record<OddText['code'] | 'excerpt', string>> = {
  utf16: 'the file is encoded as UTF-16 but was read as UTF-8. Save it as UTF-8',
  fence: 'this Markdown code fence is not valid YAML. Remove the line',
  template: '{{ … }} is a template placeholder, as used by Helm or Jinja. Replace it with a value',
  command:
    'this is a shell command, prompt, or here-document marker. Remove such lines, and keep only the YAML',
  label: 'this text was copied from a chat or a web page. Remove it, and keep only the YAML',
  omission:
    'this stands for omitted lines, so the text is an excerpt. Remove the mark, and add any fields that are missing',
  documentEnd:
    'these dots stand for omitted lines of an excerpt, but in YAML they end the document. Remove them, and add any fields that are missing',
  excerpt: 'this is an excerpt, not a whole object. Merge it into a complete manifest',
  slashes: 'YAML comments start with #. Replace // with #',
  tabs: 'YAML does not allow tabs for indentation. Replace them with spaces',
  blanks:
    'this line contains special characters that look like spaces. Replace them with ordinary spaces',
  dashes: 'this list item starts with a long dash. Replace it with a hyphen (-)',
  quotes: 'YAML treats curly quotes as part of the value. Replace them with straight quotes',
  notText:
    'YAML reads this value as a number, a boolean, or null. Put it in quotes to make it a string',
};

const LACKS_FIELD =
  /Required value|(?:apiVersion|kind) not set|name may not be empty|invalid object to validate/;

const hint = (source: string, line: number, code: keyof typeof HINTS): string =>
  `hint: ${source}, line ${line}: ${HINTS[code]}\n`;

const oddLines = (text: string) => oddText(text.replace(/^\uFEFF/, '').split(/\r\n?|\n/));

/** Returns one line for each likely cause of a manifest's `error`. Real kubectl prints none. */
export function copyHints(text: string, source: string, error = ''): readonly string[] {
  const odd = oddLines(text);
  if (odd.length > 0 || !LACKS_FIELD.test(error))
    return odd.map(({ code, line }) => hint(source, line, code));
  return splitDocuments(text).flatMap(({ text: own, startLine }) => {
    const at = excerptAt(own.split('\n'));
    return at < 0 ? [] : hint(source, startLine + at, 'excerpt');
  });
}

/** Returns a hint if kubectl has accepted a manifest without reading the lines after its dots. */
export function unreadHint(text: string, source: string): string {
  const end = /^\.\.\./m.test(text) && oddLines(text).find(({ code }) => code === 'documentEnd');
  return end ? hint(source, end.line, end.code) : '';
}
