import { checkLength } from '../../../engine/shell/limits.ts';
import { NotModelled, ToolError } from '../../../engine/shell/ToolError.ts';

/** An instruction of a Dockerfile. */
export interface Instruction {
  readonly line: number;
  /** In upper case. */
  readonly name: string;
  /** The options before the arguments: `--from=build`. */
  readonly flags: readonly string[];
  readonly text: string;
  /** The index of its stage; -1 before the first `FROM`. */
  readonly stage: number;
  readonly documents: readonly HereDocument[];
  /** The file's escape character. */
  readonly escape: string;
}

/** The lines that follow an instruction with `<<NAME`. */
interface HereDocument {
  readonly name: string;
  readonly text: string;
  /** Its name is not quoted. */
  readonly expands: boolean;
}

const NAMES =
  /^(?:FROM|RUN|CMD|LABEL|MAINTAINER|EXPOSE|ENV|ADD|COPY|ENTRYPOINT|VOLUME|USER|WORKDIR|ARG|ONBUILD|STOPSIGNAL|HEALTHCHECK|SHELL)$/;
const INSTRUCTIONS_MAX = 127;

/** Takes the here-documents that an instruction opens from the remaining lines, which are in reverse order. */
function takeDocuments(text: string, rest: string[], line: number): readonly HereDocument[] {
  const openings = text.matchAll(/"[^"]*"|'[^']*'|(?<!\S)<<(-?) ?(["']?)([A-Za-z_][\w.-]*)\2/g);
  return [...openings].flatMap(([, dash, quote, name]) => {
    if (name === undefined) return [];
    const strip = (own: string): string => (dash ? own.replace(/^\t+/, '') : own);
    const end = rest.findLastIndex((own) => strip(own) === name);
    if (end < 0)
      throw new ToolError(`dockerfile parse error on line ${line}: unterminated heredoc`);
    const lines = rest.splice(end).slice(1).toReversed();
    return { name, text: lines.map((own) => `${strip(own)}\n`).join(''), expands: !quote };
  });
}

/** Returns the character of `# escape=`. Directives count only before every other kind of line. */
function escapeCharacter(lines: readonly string[]): string {
  for (const [i, line] of lines.entries()) {
    const [, name, value] = /^#\s*(syntax|escape|check)\s*=\s*(\S.*)/i.exec(line.trim()) ?? [];
    if (name === undefined) break;
    if (name.toLowerCase() !== 'escape') continue;
    if (value === '`' || value === '\\') return value;
    throw new ToolError(
      `dockerfile parse error on line ${i + 1}: invalid escape token '${value}' does not match \` or \\`,
    );
  }
  return '\\';
}

/** Splits a Dockerfile into instructions. Throws at the line of a mistake. */
export function parseDockerfile(source: string): readonly Instruction[] {
  const lines = source.split(/\r\n?|\n/);
  const escape = escapeCharacter(lines);
  const rest = lines.toReversed();
  const next = (): string | undefined => {
    while (/^\s*(?:#|$)/.test(rest.at(-1) ?? '-')) rest.pop();
    return rest.pop()?.trimEnd();
  };
  const continues = (part = ''): boolean => part.endsWith(escape);
  const all: Instruction[] = [];
  for (let part = next(), stage = -1; part !== undefined; part = next()) {
    const line = lines.length - rest.length;
    let whole = '';
    for (; continues(part); part = next()) whole += part!.slice(0, -1);
    const [, word = '', flags = '', text = ''] = /^\s*(\S*)\s*((?:--\S+\s+)*)(.*)/s.exec(
      whole + (part ?? ''),
    )!;
    const name = word.toUpperCase();
    const mistake = NAMES.test(name)
      ? text === '' && `${name} requires at least one argument`
      : `unknown instruction: ${word}`;
    if (mistake) throw new ToolError(`dockerfile parse error on line ${line}: ${mistake}`);
    if (name === 'FROM') stage++;
    const documents = /^(?:RUN|COPY|ADD)$/.test(name) ? takeDocuments(text, rest, line) : [];
    if (
      all.push({ line, name, flags: flags.match(/\S+/g) ?? [], text, stage, documents, escape }) >
      INSTRUCTIONS_MAX
    )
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

/** Returns the command line of a `RUN` instruction. */
export function runArguments(
  { text, documents }: Instruction,
  shell: readonly string[],
): readonly string[] {
  const [first] = documents;
  if (!first || !/^<<-? ?\S+$/.test(text))
    return (
      execForm(text) ?? [...shell, [text, ...documents.map((d) => d.text + d.name)].join('\n')]
    );
  const interpreter = /^#!(.*)/.exec(first.text)?.[1]?.match(/\S+/g);
  return [...(interpreter ? [...interpreter, '-c'] : shell), first.text];
}

function valueOf(reference: string, variables: Readonly<Record<string, string>>): string {
  const [, name, colon, operator, given = ''] = /^(\w+)(?:(:?)([-+?])(.*))?$/.exec(reference) ?? [];
  if (name === undefined) throw new NotModelled(`the substitution \${${reference}}`);
  const value = Object.hasOwn(variables, name) ? variables[name] : undefined;
  const word = expandText(given, variables);
  // Only with a colon does an empty variable count as unset.
  if (value !== undefined && (value !== '' || !colon)) return operator === '+' ? word : value;
  if (operator === '?')
    throw new ToolError(
      `${name}: ${word || `is not allowed to be ${value === '' ? 'empty' : 'unset'}`}`,
    );
  return operator === '+' ? '' : word;
}

/** Replaces the variables in a text whose quotes and spaces remain. */
export function expandText(text: string, variables: Readonly<Record<string, string>>): string {
  let { length } = text;
  return text.replace(
    /\\([$\\])|\$(\w+)|\$\{([^{}]*)\}/g,
    (_, escaped?: string, plain?: string, braced?: string) => {
      const value = escaped ?? valueOf(plain ?? braced!, variables);
      checkLength((length += value.length));
      return value;
    },
  );
}

const TOKENS = /\\([$"\\ ])|\$(\w+)|\$\{([^{}]*(?:\{\w+\}[^{}]*)?)\}|[^]/g;
const BACKTICK_TOKENS = /`([$"` ])|\$(\w+)|\$\{([^{}]*(?:\{\w+\}[^{}]*)?)\}|[^]/g;

/** Splits arguments into words, replaces variables and removes quotes. */
export function expandWords(
  text: string,
  variables: Readonly<Record<string, string>>,
  escape: string,
): readonly string[] {
  const words: string[] = [];
  let [quote, isOpen, length] = ['', false, 0];
  for (const [token, escaped, plain, braced] of text.matchAll(
    escape === '`' ? BACKTICK_TOKENS : TOKENS,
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
