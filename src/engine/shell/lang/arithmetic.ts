import { ToolError } from '../ToolError.ts';

/** The variables of an expression. `index` is the text between brackets. */
export interface ArithmeticScope {
  number(name: string, index: string | undefined): bigint;
  setNumber(name: string, index: string | undefined, value: bigint): void;
}

/** An invalid expression. bash skips the rest of the line; other shells exit. */
export class ArithmeticError extends ToolError {}

const TOKEN =
  /\d[\w#]*|\w+(?:\[(?:[^[\]]|\[[^\]]*\])*\])?|\+\+|--|\*\*|&&|\|\||(?:<<|>>|[^\s"])=?/g;
const LEVELS = ['||', '&&', '|', '^', '&', '== !=', '< <= > >=', '<< >>', '+ -', '* / %', '**'];
const PRECEDENCE = new Map(LEVELS.flatMap((l, i) => l.split(' ').map((op) => [op, i] as const)));
const TOKENS_MAX = 1000;

const wrap = (n: bigint): bigint => BigInt.asIntN(64, n);

function power(base: bigint, exponent: bigint): bigint {
  if (exponent === 0n) return 1n;
  return wrap(power(wrap(base * base), exponent / 2n) * (exponent % 2n === 0n ? 1n : base));
}

const OPERATIONS: Readonly<Record<string, (a: bigint, b: bigint) => bigint | boolean>> = {
  '||': (a, b) => a !== 0n || b !== 0n,
  '&&': (a, b) => a !== 0n && b !== 0n,
  '|': (a, b) => a | b,
  '^': (a, b) => a ^ b,
  '&': (a, b) => a & b,
  '==': (a, b) => a === b,
  '!=': (a, b) => a !== b,
  '<': (a, b) => a < b,
  '<=': (a, b) => a <= b,
  '>': (a, b) => a > b,
  '>=': (a, b) => a >= b,
  '<<': (a, b) => a << (b & 63n),
  '>>': (a, b) => a >> (b & 63n),
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '/': (a, b) => a / b,
  '%': (a, b) => a % b,
  '**': power,
};

function reference(token: string | undefined): readonly [string, string | undefined] | undefined {
  const m = /^([a-z_]\w*)(?:\[([^]*)\])?$/i.exec(token ?? '');
  return m ? [m[1]!, m[2]] : undefined;
}

/** Evaluates while it parses. `live` is false in a branch that is not taken. */
class Evaluator {
  readonly #text: string;
  readonly #tokens: readonly string[];
  readonly #scope: ArithmeticScope;
  #at = 0;

  constructor(text: string, scope: ArithmeticScope) {
    this.#text = text;
    this.#tokens = text.match(TOKEN) ?? ['0'];
    this.#scope = scope;
  }

  all(): bigint {
    if (this.#tokens.length > TOKENS_MAX) throw new ToolError('arithmetic expression too long');
    const value = this.#sequence(true);
    if (this.#at < this.#tokens.length) this.#fail('syntax error in expression', this.#at);
    return value;
  }

  #fail(why: string, at = this.#at - 1): never {
    const rest = this.#tokens.slice(Math.min(at, this.#tokens.length - 1)).join('');
    throw new ArithmeticError(`${this.#text.trim()}: ${why} (error token is "${rest}")`);
  }

  #take(token: string): boolean {
    if (this.#tokens[this.#at] !== token) return false;
    this.#at++;
    return true;
  }

  #sequence(live: boolean): bigint {
    let value = this.#assignment(live);
    while (this.#take(',')) value = this.#assignment(live);
    return value;
  }

  #assignment(live: boolean): bigint {
    const operator = /^(<<|>>|[-+*/%&|^]|)=$/.exec(this.#tokens[this.#at + 1] ?? '')?.[1];
    const target = operator === undefined ? undefined : reference(this.#tokens[this.#at]);
    if (!target) return this.#ternary(live);
    this.#at += 2;
    const right = this.#assignment(live);
    if (!live) return 0n;
    const value = operator ? this.#apply(operator, this.#scope.number(...target), right) : right;
    this.#scope.setNumber(...target, value);
    return value;
  }

  #ternary(live: boolean): bigint {
    const test = this.#binary(0, live);
    if (!this.#take('?')) return test;
    const yes = this.#sequence(live && test !== 0n);
    if (!this.#take(':')) this.#fail("`:' expected for conditional expression");
    const no = this.#assignment(live && test === 0n);
    return test === 0n ? no : yes;
  }

  #binary(lowest: number, live: boolean): bigint {
    for (let left = this.#unary(live); ;) {
      const token = this.#tokens[this.#at] ?? '';
      const operator = token === '--' || token === '++' ? '+' : token;
      const level = PRECEDENCE.get(operator) ?? -1;
      if (level < lowest) return left;
      this.#at++;
      const isDecided = operator === (left === 0n ? '&&' : '||');
      const right = this.#binary(operator === '**' ? level : level + 1, live && !isDecided);
      left = live ? this.#apply(operator, left, right) : 0n;
    }
  }

  #apply(operator: string, a: bigint, b: bigint): bigint {
    if (b === 0n && '/%'.includes(operator)) this.#fail('division by 0');
    if (b < 0n && operator === '**') this.#fail('exponent less than 0');
    return wrap(BigInt(OPERATIONS[operator]!(a, b)));
  }

  #unary(live: boolean): bigint {
    const token = this.#tokens[this.#at++] ?? '';
    if (token === '-') return wrap(-this.#unary(live));
    if (token === '+') return this.#unary(live);
    if (token === '!') return BigInt(this.#unary(live) === 0n);
    if (token === '~') return ~this.#unary(live);
    if (token === '(') {
      const value = this.#sequence(live);
      return this.#take(')') ? value : this.#fail("missing `)'");
    }
    if (/^\d/.test(token)) return this.#literal(token);
    const before = token === '++' ? 1n : token === '--' ? -1n : 0n;
    const target = reference(before === 0n ? token : this.#tokens[this.#at]);
    if (!target) return before ? this.#unary(live) : this.#fail('syntax error: operand expected');
    if (before !== 0n) this.#at++;
    const step = before || (this.#take('++') ? 1n : this.#take('--') ? -1n : 0n);
    if (!live) return 0n;
    const value = this.#scope.number(...target);
    if (step !== 0n) this.#scope.setNumber(...target, wrap(value + step));
    return wrap(value + before);
  }

  #literal(token: string): bigint {
    const [, prefix = '', digits = ''] = /^(\d{1,2}#|0x|0|)(.*)$/i.exec(token)!;
    const base = prefix.endsWith('#') ? parseInt(prefix) : [10, 8, 16][prefix.length]!;
    let value = 0n;
    for (const char of digits) {
      const digit = parseInt(char, 36);
      if (!(digit < base)) this.#fail('value too great for base');
      value = wrap(value * BigInt(base) + BigInt(digit));
    }
    return value;
  }
}

/** Evaluates an arithmetic expression, after its expansion, with 64-bit integers. */
export function evaluateArithmetic(text: string, scope: ArithmeticScope): bigint {
  return /^(0|-?[1-9]\d{0,17})$/.test(text) ? BigInt(text) : new Evaluator(text, scope).all();
}
