import type { SessionInput } from '../../../../engine/api/Request.ts';

/** Models: linux N_TTY_BUF_SIZE */
const LINE_MAX = 4095;

/** An escape sequence, a line end or one character. */
// oxlint-disable-next-line no-control-regex
const KEY = /\x1b[[O][\d;]*[A-Za-z~]|\r\n|./gsu;

const WIDE = /\p{Script=Hangul}|\p{Script=Han}|\p{Script=Hiragana}|\p{Script=Katakana}/u;

/** The canonical mode of a terminal: echo, erasing, and input line by line. */
export class LineDiscipline {
  readonly #line: string[] = [];

  /** Takes typed keys. Returns their echo and what the process gets. */
  type(keys: string): { readonly echo: string; readonly inputs: readonly SessionInput[] } {
    const inputs: SessionInput[] = [];
    const echo = keys.replace(KEY, (key) => this.#press(key, inputs));
    return { echo, inputs };
  }

  #press(key: string, inputs: SessionInput[]): string {
    const line = this.#line;
    switch (key) {
      case '\r':
      case '\n':
      case '\r\n':
        inputs.push({ stdin: `${line.splice(0).join('')}\n` });
        return '\n';
      case '\x03':
        line.length = 0;
        inputs.push({ interrupt: true });
        return '^C\n';
      case '\x04':
        inputs.push(line.length > 0 ? { stdin: line.splice(0).join('') } : { eof: true });
        return '';
      case '\x7f':
      case '\b':
      case '\x15':
        return line
          .splice(key === '\x15' ? 0 : -1)
          .map((c) => '\b \b'.repeat(WIDE.test(c) ? 2 : 1))
          .join('');
      default:
        if ((key < ' ' && key !== '\t') || line.length >= LINE_MAX) return '';
        line.push(key);
        return key;
    }
  }
}
