import type * as bash from 'unbash';
import { parse } from 'unbash';
import { NotModelled } from '../ToolError.ts';
import type { Command, Condition, Redirect, Word } from './syntax.ts';
import { textPart, WordConverter } from './WordConverter.ts';

/** A parsed script. A syntax error is its last command, so that the lines before it run. */
export interface Script {
  readonly body: Command;
  /** More lines could complete it. */
  readonly incomplete: boolean;
  /** The delimiter of the first here-document that is not closed. */
  readonly delimiter: string | undefined;
}

const SOURCE_MAX = 1024 * 1024;
const DEPTH_MAX = 64;
const ALL_ARGUMENTS: Word = [{ kind: 'parameter', name: '@', quoted: true }];
const ERRORS_TO_OUTPUT: Redirect = { fd: 2, operator: '>&', target: [textPart('1', false)] };
const CLOSERS = { double: '"', single: "'", ANSI: "'", backtick: '`', parameter: '}' };

function listOf(items: readonly Command[]): Command {
  return items.length === 1 ? items[0]! : { kind: 'list', items };
}

function isAtEnd(error: bash.ParseError, source: string): boolean {
  if (endsInBackslash(source)) return true;
  if (error.message.includes('redirect target')) return false;
  return (
    source.slice(error.pos).replace(/^\\\n\s*/, '') === '' ||
    error.message.startsWith('unterminated')
  );
}

/** Returns bash's message for an error of the parser. */
function errorText(error: bash.ParseError, source: string): string {
  if (error.message.startsWith('unterminated')) {
    const closer = Object.entries(CLOSERS).find(([word]) => error.message.includes(word))?.[1];
    return `unexpected EOF while looking for matching \`${closer ?? ')'}'`;
  }
  if (isAtEnd(error, source)) return 'syntax error: unexpected end of file';
  const named = /^unexpected token '(.*)'/.exec(error.message)?.[1];
  const next = /^ *([;&|<>]+|[^\s;&|<>#][^\s;&|<>]*)/.exec(
    source.slice(error.pos, error.pos + 40),
  )?.[1];
  if (!named && !next && !error.message.includes('redirect')) {
    return `syntax error: ${error.message}`;
  }
  return `syntax error near unexpected token \`${named ?? next ?? 'newline'}'`;
}

class ScriptConverter {
  openDelimiter: string | undefined;
  readonly #source: string;
  readonly #keepsSource: boolean;
  readonly #words: WordConverter = new WordConverter(this);
  #depth: number;
  #position = 0;
  #line = 1;

  constructor(source: string, depth: number) {
    this.#source = source;
    this.#keepsSource = source.includes('BASH_COMMAND');
    this.#depth = depth;
    this.#checkDepth();
  }

  script(script: bash.ParsedScript | undefined): Command {
    if (!script) throw new NotModelled('commands that are nested this deeply');
    const source = this.#source;
    if (script.source !== undefined && script.source !== source) {
      return new ScriptConverter(script.source, this.#depth + 1).script(script);
    }
    const error = script.errors?.[0];
    if (!error) return this.#depth === 0 ? this.#lines(script) : this.#list(script);
    const lineStart = (at: number): number => source.lastIndexOf('\n', at - 1) + 1;
    const last = isAtEnd(error, source) ? script.commands.at(-1)?.pos : undefined;
    const end = lineStart(Math.min(error.pos, last ?? Infinity));
    const before = script.commands.filter((s) => s.end < end).map((s) => this.#statement(s));
    const message = errorText(error, source);
    return listOf([...before, { kind: 'syntaxError', line: this.#lineAt(error.pos), message }]);
  }

  template(text: string): Word {
    if (!/[$`]/.test(text)) return [textPart(text, true)];
    const source = `<<END_OF_TEMPLATE\n${text}\nEND_OF_TEMPLATE`;
    const command = new ScriptConverter(source, this.#depth + 1).script(parse(source));
    return command.kind === 'simple' ? command.redirects[0]!.target : [textPart(text, true)];
  }

  #checkDepth(more = 0): void {
    if (this.#depth + more > DEPTH_MAX)
      throw new NotModelled('commands that are nested this deeply');
  }

  #lineAt(position: number): number {
    while (this.#position < position) if (this.#source[this.#position++] === '\n') this.#line++;
    while (this.#position > position) if (this.#source[--this.#position] === '\n') this.#line--;
    return this.#line;
  }

  #text(node: { readonly pos: number; readonly end: number }): string {
    return this.#source.slice(node.pos, node.end);
  }

  #list(list: { readonly commands: readonly bash.Statement[] } | undefined): Command {
    return listOf((list?.commands ?? []).map((s) => this.#statement(s)));
  }

  #lines({ commands }: bash.ParsedScript): Command {
    const lines: Command[][] = [];
    for (const [i, s] of commands.entries()) {
      if (i === 0 || this.#source.slice(commands[i - 1]!.end, s.pos).includes('\n')) lines.push([]);
      lines.at(-1)!.push(this.#statement(s));
    }
    const items = lines.map(listOf);
    return items.length > 1 ? { kind: 'list', items, lines: true } : listOf(items);
  }

  #statement({ command, background }: bash.Statement): Command {
    this.#depth++;
    this.#checkDepth();
    const body = this.#command(command);
    this.#depth--;
    return background ? { kind: 'background', body, source: this.#text(command) } : body;
  }

  #command(n: bash.PipelineNode | bash.AndOr | bash.CompoundList): Command {
    switch (n.type) {
      case 'Command':
        return this.#simple(n);
      case 'Pipeline':
        return this.#pipeline(n);
      case 'AndOr': {
        const items = n.commands.map((c) => this.#command(c));
        return { kind: 'logical', items, operators: [...n.operators] };
      }
      case 'CompoundList':
        return this.#list(n);
      case 'BraceGroup':
        return this.#list(n.body);
      case 'Subshell':
        return { kind: 'subshell', body: this.#list(n.body) };
      case 'Redirected': {
        const redirects = n.redirects.map((r) => this.#redirect(r));
        return { kind: 'redirected', body: this.#command(n.command), redirects };
      }
      case 'If':
        this.#checkDepth(n.elif.length);
        return [n, ...n.elif].reduceRight<Command>((other, { clause, then }) => {
          return { kind: 'if', test: this.#list(clause), body: this.#list(then), other };
        }, this.#list(n.else));
      case 'While': {
        const until = n.kind === 'until';
        return { kind: 'while', until, test: this.#list(n.clause), body: this.#list(n.body) };
      }
      case 'For': {
        const words = n.wordlist?.map((w) => this.#words.word(w)) ?? [ALL_ARGUMENTS];
        return { kind: 'for', name: n.name.value, words, body: this.#list(n.body) };
      }
      case 'ArithmeticFor':
        return this.#countingLoop(n);
      case 'Case': {
        const items = n.items.map(({ pattern, body, terminator = ';;' }) => {
          const patterns = pattern.map((w) => this.#words.word(w));
          return { patterns, body: this.#list(body), terminator };
        });
        return { kind: 'case', word: this.#words.word(n.word), items };
      }
      case 'Function': {
        const body = this.#command(n.body);
        return { kind: 'function', name: n.name.value, body, source: this.#text(n) };
      }
      case 'TestCommand':
        return { kind: 'condition', condition: this.#condition(n.expression) };
      case 'ArithmeticCommand':
        return { kind: 'arithmetic', word: this.template(n.body), silent: false };
      default:
        return { kind: 'unsupported', feature: n.type.toLowerCase() };
    }
  }

  #simple(n: bash.Command): Command {
    const convert = this.#words;
    const all = n.name ? [n.name, ...n.args] : n.args;
    return {
      kind: 'simple',
      line: this.#lineAt(n.pos),
      ...(this.#keepsSource && { source: this.#source.slice(n.pos, n.end) }),
      assignments: n.prefix.flatMap((a) => (a.type === 'Assignment' ? convert.assignment(a) : [])),
      words: all.map((w) => (w.type === 'Word' ? convert.word(w) : convert.assignment(w))),
      redirects: n.redirects.map((r) => this.#redirect(r)),
    };
  }

  #pipeline(n: bash.Pipeline): Command {
    const items = n.commands.map((c, i): Command => {
      const body = this.#command(c);
      if (n.operators[i] !== '|&') return body;
      return { kind: 'redirected', body, redirects: [ERRORS_TO_OUTPUT] };
    });
    this.#checkDepth(n.prefixes.length);
    return n.prefixes.reduceRight<Command>(
      (body, prefix) => ({ kind: prefix.type === 'Time' ? 'time' : 'not', body }),
      items.length > 1 ? { kind: 'pipeline', items } : listOf(items),
    );
  }

  #countingLoop(n: bash.ArithmeticFor): Command {
    const clause = (e: bash.ArithmeticExpression | undefined, silent: boolean): Command => {
      return { kind: 'arithmetic', word: this.template(e ? this.#text(e) : '1'), silent };
    };
    const [test, update] = [clause(n.test, false), clause(n.update, true)];
    const body = this.#list(n.body);
    return listOf([
      clause(n.initialize, true),
      { kind: 'while', until: false, test, body, update },
    ]);
  }

  #redirect(r: bash.Redirection): Redirect {
    if (r.descriptor?.type === 'FileDescriptorVariable') {
      throw new NotModelled('{name} as a file descriptor');
    }
    const fd = r.descriptor?.value ?? (r.operator.startsWith('<') ? 0 : 1);
    if (r.type === 'HereDoc') {
      if (!r.closing) this.openDelimiter ??= r.delimiter?.value;
      return { fd, operator: '<<', target: this.#words.hereDocument(r) };
    }
    const target = this.#words.word(r.target);
    if (r.type === 'Redirect')
      return { fd, operator: r.operator, target, source: r.target?.text ?? '' };
    return { fd, operator: '<<', target: [...target, textPart('\n', true)] };
  }

  #condition(e: bash.TestExpression): Condition {
    if (e.type === 'TestGroup') return this.#condition(e.expression);
    if (e.type === 'TestNot') {
      const inner = this.#condition(e.operand);
      return e.negations.length % 2 === 0 ? inner : { operator: '!', items: [inner] };
    }
    if (e.type === 'TestLogical') {
      return { operator: e.operator, items: e.operands.map((o) => this.#condition(o)) };
    }
    const words = e.type === 'TestUnary' ? [e.operand] : [e.left, e.right];
    return { operator: e.operator, words: words.map((w) => this.#words.word(w)) };
  }
}

/** Replicas and probes run the same scripts, and share one tree through this cache. */
const scripts = new Map<string, Script>();

/** Parses a script. */
export function parseScript(source: string): Script {
  const cached = scripts.get(source);
  if (cached) return cached;
  if (source.length > SOURCE_MAX) throw new NotModelled('scripts of more than 1 MiB');
  const tree = parse(source);
  const converter = new ScriptConverter(source, 0);
  const body = converter.script(tree);
  const error = tree.errors?.find((e) => !e.message.startsWith('expected command in'));
  const delimiter = converter.openDelimiter;
  const incomplete = error
    ? isAtEnd(error, source)
    : delimiter !== undefined || endsInContinuation(source, tree);
  if (scripts.size >= 200) scripts.clear();
  if (source.length < 20_000) scripts.set(source, { body, incomplete, delimiter });
  return { body, incomplete, delimiter };
}

function endsInBackslash(source: string): boolean {
  return (/\\*\n$/.exec(source.slice(-100))?.[0].length ?? 1) % 2 === 0;
}

function endsInContinuation(source: string, tree: bash.ParsedScript): boolean {
  return endsInBackslash(source) && !source.slice(tree.commands.at(-1)?.end).includes('#');
}
