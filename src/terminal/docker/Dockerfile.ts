import { checkLength } from '../../engine/shell/limits.ts';
import { NotModelled, ToolError } from '../../engine/shell/ToolError.ts';

/** An instruction of a Dockerfile. */
export interface Instruction {
  readonly line: number;
  /** In upper case. */
  readonly name: string;
  /** The options before the arguments: `--from=build`. */
  readonly flags: readonly string[];
  readonly text: string;
}

const NAMES =
  /^(?:FROM|RUN|CMD|LABEL|MAINTAINER|EXPOSE|ENV|ADD|COPY|ENTRYPOINT|VOLUME|USER|WORKDIR|ARG|ONBUILD|STOPSIGNAL|HEALTHCHECK|SHELL)$/;
const INSTRUCTIONS_MAX = 127;

/** Splits a Dockerfile into instructions. Throws at the line of a mistake. */
export function parseDockerfile(source: string): readonly Instruction[] {
  const lines = source
    .split(/\r\n?|\n/)
    .map((text, i) => ({ text: text.trimEnd(), line: i + 1 }))
    .filter(({ text }) => !/^\s*(?:#|$)/.test(text));
  const all: Instruction[] = [];
  for (let i = 0; i < lines.length; i++) {
    const { line } = lines[i]!;
    let whole = '';
    while (lines[i]?.text.endsWith('\\')) whole += lines[i++]!.text.slice(0, -1);
    const [, word = '', flags = '', text = ''] = /^\s*(\S*)\s*((?:--\S+\s+)*)(.*)/s.exec(
      whole + (lines[i]?.text ?? ''),
    )!;
    const name = word.toUpperCase();
    const mistake = NAMES.test(name)
      ? text === '' && `${name} requires at least one argument`
      : `unknown instruction: ${word}`;
    if (mistake) throw new ToolError(`dockerfile parse error on line ${line}: ${mistake}`);
    if (/(?:^|\s)<<-?["']?[A-Za-z]/.test(text))
      throw new NotModelled(`here-documents in a Dockerfile (line ${line})`);
    if (all.push({ line, name, flags: flags.match(/\S+/g) ?? [], text }) > INSTRUCTIONS_MAX)
      throw new NotModelled(`more than ${INSTRUCTIONS_MAX} instructions`);
  }
  if (all.find(({ name }) => name !== 'ARG')?.name !== 'FROM')
    throw new ToolError('no build stage in current context: FROM must come first');
  return all;
}

/** Returns the words of the exec form, `["a", "b"]`; undefined for the shell form. */
export function execForm(text: string): readonly string[] | undefined {
  try {
    const list: unknown = JSON.parse(text);
    return Array.isArray(list) && list.every((word) => typeof word === 'string') ? list : undefined;
  } catch {
    return undefined;
  }
}

function valueOf(reference: string, variables: Readonly<Record<string, string>>): string {
  const [, name, operator, word = ''] = /^(\w+)(?::?([-+])([^$]*))?$/.exec(reference) ?? [];
  if (name === undefined) throw new NotModelled(`the substitution \${${reference}}`);
  const value = Object.hasOwn(variables, name) ? variables[name]! : '';
  return operator === '+' ? value && word : value || word;
}

/** Splits arguments into words, replaces variables and removes quotes. */
export function expandWords(
  text: string,
  variables: Readonly<Record<string, string>>,
): readonly string[] {
  const words: string[] = [];
  let [quote, isOpen, length] = ['', false, 0];
  for (const [token, escaped, plain, braced] of text.matchAll(
    /\\([$"\\ ])|\$(\w+)|\$\{([^{}]*)\}|[^]/g,
  )) {
    if (quote === '' && token.trim() === '') {
      isOpen = false;
      continue;
    }
    if (!isOpen) words.push('');
    isOpen = true;
    if (quote === '' ? token === '"' || token === "'" : token === quote)
      quote = quote === '' ? token : '';
    else {
      const reference = plain ?? braced;
      const piece =
        quote === "'"
          ? token
          : reference === undefined
            ? (escaped ?? token)
            : valueOf(reference, variables);
      checkLength((length += piece.length));
      words[words.length - 1] += piece;
    }
  }
  if (quote !== '')
    throw new ToolError('unexpected end of statement while looking for matching quote');
  return words;
}
