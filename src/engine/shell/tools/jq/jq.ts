import type { Tool, ToolContext } from '../../Tool.ts';
import { NotModelled, ToolError } from '../../ToolError.ts';
import type { Options } from '../options.ts';
import { parseOptions } from '../options.ts';
import { Evaluator } from './Evaluator.ts';
import { FilterParser } from './FilterParser.ts';
import { JsonReader, readJsonValues } from './JsonReader.ts';
import type { Value } from './values.ts';
import { isTrue, JqError, toJson } from './values.ts';

const OPTIONS =
  'r|raw-output j|join-output c|compact-output n|null-input s|slurp R|raw-input e|exit-status S|sort-keys f|from-file M|monochrome-output C|color-output V|version tab indent= args unbuffered';

/** Functions of the real program that are missing here. */
const MISSING =
  /^(?:strf\w*time|strptime|mktime|gmtime|localtime|\w+stream|combinations|halt\w*|stderr|input_\w+|pow|log\w*|exp\w*|a?(?:sin|cos|tan)|fabs|nan|is(?:nan|infinite|normal)|builtins|bsearch|skip|trimstr|toboolean|JOIN|@base32d?|@urid)\//;

const FAILED = 5;
const NO_OUTPUT = 4;

/** The state between two pieces of a stream. */
interface Progress {
  readonly pending: string;
  readonly code: number;
}

function readFile(c: ToolContext, name: string): string {
  if (name === '-') return c.readAll();
  if (c.files.find(name)) return c.files.read(name);
  throw new ToolError(`error: Could not open ${name}: No such file or directory`, 2);
}

function namedValue(c: ToolContext, option: string, given: string): Value {
  const text = option.endsWith('file') ? readFile(c, given) : given;
  if (option === '--arg' || option === '--rawfile') return text;
  try {
    const values = readJsonValues(text);
    if (option === '--slurpfile') return values;
    if (values.length === 1) return values[0]!;
  } catch (error) {
    if (!(error instanceof JqError)) throw error;
  }
  throw new ToolError(`invalid JSON text passed to ${option}`, 2);
}

function commandLine(c: ToolContext): { o: Options; variables: ReadonlyMap<string, Value> } {
  const named = new Map<string, Value>();
  const rest: string[] = [];
  for (let i = 0; i < c.args.length; i++) {
    const option = c.args[i]!;
    if (!/^--(?:arg|argjson|rawfile|slurpfile)$/.test(option)) rest.push(option);
    else if (i + 2 >= c.args.length) throw new ToolError(`${option} takes two parameters`, 2);
    else named.set(c.args[++i]!, namedValue(c, option, c.args[++i]!));
  }
  const o = parseOptions(rest, OPTIONS);
  const positional = o.has('args') ? o.operands.slice(1) : [];
  const variables = new Map([...named].map(([name, value]) => [`$${name}`, value]));
  variables.set('$ENV', new Map(Object.entries(c.env)));
  variables.set('$ARGS', new Map<string, Value>(Object.entries({ positional, named })));
  return { o, variables };
}

/** The inputs in a text, each with the number of its last line. */
interface Inputs {
  readonly values: (readonly [value: Value, line: number])[];
  /** The beginning of an input that is not complete yet. */
  readonly pending: string;
  readonly error?: string;
}

function inputsOf(text: string, o: Options, isOpen: boolean): Inputs {
  const whole = isOpen ? text.slice(0, text.lastIndexOf('\n') + 1) : text;
  const pending = text.slice(whole.length);
  if (o.has('R')) {
    const lines = whole === '' ? [] : whole.replace(/\n$/, '').split('\n');
    return { values: (o.has('s') ? [whole] : lines).map((l, i) => [l, i + 1]), pending };
  }
  const reader = new JsonReader(whole);
  const values: Inputs['values'] = [];
  let [end, line] = [0, 1];
  try {
    for (let value = reader.next(); value !== undefined; value = reader.next()) {
      line += whole.slice(end, reader.position).split('\n').length - 1;
      end = reader.position;
      values.push([value, line]);
    }
  } catch (error) {
    if (!(error instanceof JqError)) throw error;
    if (isOpen && reader.position === whole.length) return { values, pending: text.slice(end) };
    return { values: o.has('s') ? [] : values, pending: '', error: error.message };
  }
  return { values: o.has('s') ? [[values.map(([v]) => v), line]] : values, pending };
}

function printed(value: Value, o: Options): string {
  const indent = o.has('c')
    ? ''
    : o.has('tab')
      ? '\t'
      : ' '.repeat(Math.min(7, o.number('indent', 2)));
  const isRaw = typeof value === 'string' && (o.has('r') || o.has('j'));
  return (isRaw ? value : toJson(value, { indent, sorted: o.has('S') })) + (o.has('j') ? '' : '\n');
}

function checkNames(parser: FilterParser, evaluator: Evaluator, source: string): void {
  const name = [...parser.free].find((n) => !evaluator.defines(n));
  if (name === undefined) return;
  if (MISSING.test(name)) throw new NotModelled(`the function ${name}`);
  throw new ToolError(
    `error: ${name} is not defined at <top-level>:\n    ${source}\njq: 1 compile error`,
    3,
  );
}

/** jq 1.8. Numbers are doubles, and output has no colours. */
export const jq: Tool<Progress> = (c) => {
  const { o, variables } = commandLine(c);
  if (o.has('V')) {
    c.out('jq-1.8.1\n');
    return 0;
  }
  const [first = '.', ...files] = o.operands.slice(0, o.has('args') ? 1 : undefined);
  const source = o.has('f') ? readFile(c, first) : first;
  const parser = new FilterParser(source);
  const program = parser.program();
  const debug = (value: Value): Value => {
    c.err(`${toJson(['DEBUG:', value])}\n`);
    return value;
  };
  const evaluator = new Evaluator({
    variables,
    functions: { 'now/0': () => c.now / 1e6, 'debug/0': debug },
    nextInput: () => queue.next().value?.[0],
    spend: (units) => c.spend(units),
  });
  checkNames(parser, evaluator, source);
  const pulls = parser.free.has('input/0') || parser.free.has('inputs/0');
  const streams = files.length === 0 && !pulls && !o.has('s') && !o.has('n');
  const names = o.has('n') && !pulls ? [] : files.length > 0 ? files : ['-'];
  const text = streams ? c.read() : names.map((name) => readFile(c, name)).join('');
  const isOpen = streams && text !== undefined;
  const { values, pending, error } = inputsOf((c.state?.pending ?? '') + (text ?? ''), o, isOpen);
  const queue = values.values();
  let code = c.state?.code ?? (o.has('e') ? NO_OUTPUT : 0);
  for (const [input, line] of o.has('n') ? [[null, 0] as const] : queue) {
    try {
      if (!o.has('e')) code = 0;
      for (const value of evaluator.run(program, input)) {
        c.out(printed(value, o));
        if (o.has('e')) code = isTrue(value) ? 0 : 1;
      }
    } catch (failure) {
      if (!(failure instanceof JqError)) throw failure;
      const place = o.has('n') ? '<unknown>' : `${files[0] ?? '<stdin>'}:${line}`;
      const note = typeof failure.value === 'string' ? '' : ' (not a string)';
      c.err(`jq: error (at ${place})${note}: ${failure.message}\n`);
      code = FAILED;
    }
  }
  if (error !== undefined) throw new ToolError(`parse error: ${error}`, FAILED);
  c.state = { pending, code };
  return isOpen ? { input: 'line' } : code;
};
