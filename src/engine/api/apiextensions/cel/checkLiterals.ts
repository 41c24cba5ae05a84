import { patternMistake } from '../../../go/regexp.ts';
import type { CelMistake } from './CelError.ts';
import { CelError } from './CelError.ts';
import type { CelType } from './CelType.ts';
import { sameType, typeText } from './CelType.ts';
import type { CelValue } from './CelValue.ts';
import type { Call, Cel, Entry, Item } from './celTree.ts';
import { eachCel } from './celTree.ts';
import { formatMistake } from './functions/formatText.ts';
import { FUNCTIONS } from './functions/functions.ts';

function valueOf(e: Cel | undefined): CelValue | undefined {
  return e?.op === 'value' ? e.value : undefined;
}

/** Returns the message of the CelError that `work` throws, or undefined. */
function failure(work: () => unknown): string | undefined {
  try {
    work();
    return undefined;
  } catch (error) {
    if (error instanceof CelError) return error.message;
    throw error;
  }
}

function apply(name: string, v: CelValue): () => CelValue {
  return () => FUNCTIONS[name]!(v as never);
}

type TypeOf = (e: Cel) => CelType;

function formatProblem(e: Call, typeOf: TypeOf): CelMistake | undefined {
  const text = valueOf(e.of);
  const [list] = e.args;
  if (typeof text !== 'string' || list?.op !== 'list') return undefined;
  const args = list.items.map((i) => i.value);
  const wrong = formatMistake(
    text,
    args.map((a) => typeOf(a).name),
  );
  if (!wrong) return undefined;
  const at = wrong.arg === undefined ? e.at : args[wrong.arg]!.at;
  return { at, message: wrong.message };
}

/** Finds elements of different types, which only arguments of `format` may have. */
function mixed(items: readonly Item[], pick: (i: never) => Cel, typeOf: TypeOf) {
  let first: CelType | undefined;
  for (const i of items) {
    const e = pick(i as never);
    const own = typeOf(e);
    const t = i.optional && e === i.value ? own.of[0]! : own;
    first ??= t;
    if (sameType(first, t)) continue;
    const message = `expected type '${typeText(first)}' but found '${typeText(t)}'`;
    return [{ at: e.at, message }];
  }
  return [];
}

function mixedIn(e: Cel, typeOf: TypeOf): readonly CelMistake[] {
  if (e.op === 'list') return mixed(e.items, (i: Item) => i.value, typeOf);
  if (e.op !== 'map' || e.message !== undefined) return [];
  const keys = mixed(e.entries, (x: Entry) => x.key, typeOf);
  return [...keys, ...mixed(e.entries, (x: Entry) => x.value, typeOf)];
}

/** Returns the error of a call with literal arguments. */
function literalMistake(e: Call, typeOf: TypeOf): CelMistake | undefined {
  if (e.name === 'format') return formatProblem(e, typeOf);
  if (e.name === 'matches') {
    const arg = e.args[e.args.length - 1]!;
    const text = valueOf(arg);
    const wrong = typeof text === 'string' && patternMistake(text) !== undefined;
    return wrong ? { at: arg.at, message: 'invalid matches argument' } : undefined;
  }
  const [arg] = e.args;
  const v = valueOf(arg);
  if (v === undefined || (e.name !== 'duration' && e.name !== 'timestamp')) return undefined;
  const wrong = (e.name === 'duration' && typeof v !== 'string') || failure(apply(e.name, v));
  return wrong ? { at: arg!.at, message: `invalid ${e.name} argument` } : undefined;
}

/** Validates literals. Models: cel-go cel/validator.go */
export function checkLiterals(tree: Cel, typeOf: TypeOf): readonly CelMistake[] {
  const out: CelMistake[] = [];
  const formatted = new Set<Cel>();
  eachCel(tree, (e) => {
    if (e.op === 'call' && e.name === 'format') eachCel(e, (x) => void formatted.add(x));
    const mistake = e.op === 'call' ? literalMistake(e, typeOf) : undefined;
    if (mistake) out.push(mistake);
    if (!formatted.has(e)) out.push(...mixedIn(e, typeOf));
  });
  return out;
}

const CONVERSIONS = new Set(['bool', 'bytes', 'double', 'int', 'string', 'uint']);

/**
 * Returns the error from constant folding, which prevents building the program.
 * Models: cel-go interpreter/decorators.go decOptimize
 */
export function programMistake(tree: Cel): string | undefined {
  let out: string | undefined;
  eachCel(tree, (e) => {
    if (e.op !== 'call' || out !== undefined) return;
    const v = valueOf(e.args[0]);
    if (v === undefined) return;
    if (CONVERSIONS.has(e.name)) out = failure(apply(e.name, v));
    const finds = e.name === 'find' || e.name === 'findAll';
    if (finds && typeof v === 'string') out = patternMistake(v);
  });
  return out;
}
