import { compileRegex, quoteRegex } from '../../../shell/text/Regex.ts';

/** A reply, as it is sent in JSON to the shell's `redis-cli`. */
export type RedisReply =
  | string
  | number
  | null
  | readonly RedisReply[]
  | { readonly status: string }
  | { readonly error: string };

/** Strings and lists by key. */
export type Keys = Map<string, string | readonly string[]>;

interface RedisCommand {
  /** The least and the greatest number of arguments. */
  readonly arity: readonly [number, number];
  readonly writes?: true;
  /** The type that its key must have if it exists. */
  readonly type?: 'string' | 'object';
  readonly run: (keys: Keys, key: string, args: readonly string[]) => RedisReply;
}

/** The reply to a successful command without a result. */
export const OK = { status: 'OK' };

const MANY = Infinity;
const listOf = (keys: Keys, key: string) => (keys.get(key) ?? []) as readonly string[];

/** Returns whether a name matches a pattern with `*` and `?`. */
export function matchesPattern(name: string, pattern: string): boolean {
  const source = quoteRegex(pattern).replaceAll('\\*', '.*').replaceAll('\\?', '.');
  return compileRegex(`^${source}$`, 'perl').test(name);
}

function counter(sign: number, count: number): RedisCommand {
  const run: RedisCommand['run'] = (keys, key, [by = '1']) => {
    const value = Number(keys.get(key) ?? 0) + sign * Number(by);
    if (!Number.isSafeInteger(value))
      return { error: 'ERR value is not an integer or out of range' };
    keys.set(key, String(value));
    return value;
  };
  return { arity: [count, count], writes: true, type: 'string', run };
}

function push(isLeft: boolean): RedisCommand {
  const run: RedisCommand['run'] = (keys, key, items) => {
    const old = listOf(keys, key);
    keys.set(key, isLeft ? [...items.toReversed(), ...old] : [...old, ...items]);
    return old.length + items.length;
  };
  return { arity: [2, MANY], writes: true, type: 'object', run };
}

function pop(index: 0 | -1): RedisCommand {
  const run: RedisCommand['run'] = (keys, key) => {
    const old = listOf(keys, key);
    if (old.length > 1) keys.set(key, old.toSpliced(index, 1));
    else keys.delete(key);
    return old.at(index) ?? null;
  };
  return { arity: [1, 1], writes: true, type: 'object', run };
}

const FLUSH: RedisCommand = {
  arity: [0, 1],
  writes: true,
  run(keys) {
    keys.clear();
    return OK;
  },
};

/** The commands on keys that are modelled. */
export const KEY_COMMANDS = new Map(
  Object.entries<RedisCommand>({
    get: { arity: [1, 1], type: 'string', run: (keys, key) => keys.get(key) ?? null },
    set: {
      arity: [2, MANY],
      writes: true,
      run(keys, key, [value, option]) {
        if (option !== undefined) return { error: `not modelled: SET with ${option}` };
        keys.set(key, value!);
        return OK;
      },
    },
    del: {
      arity: [1, MANY],
      writes: true,
      run: (keys, key, more) => [key, ...more].filter((k) => keys.delete(k)).length,
    },
    exists: {
      arity: [1, MANY],
      run: (keys, key, more) => [key, ...more].filter((k) => keys.has(k)).length,
    },
    keys: {
      arity: [1, 1],
      run: (keys, pattern) => [...keys.keys()].filter((key) => matchesPattern(key, pattern)),
    },
    dbsize: { arity: [0, 0], run: (keys) => keys.size },
    flushall: FLUSH,
    flushdb: FLUSH,
    incr: counter(1, 1),
    decr: counter(-1, 1),
    incrby: counter(1, 2),
    decrby: counter(-1, 2),
    lpush: push(true),
    rpush: push(false),
    lpop: pop(0),
    rpop: pop(-1),
    llen: { arity: [1, 1], type: 'object', run: (keys, key) => listOf(keys, key).length },
    lrange: {
      arity: [3, 3],
      type: 'object',
      run: (keys, key, [from, to]) =>
        listOf(keys, key).slice(Number(from), Number(to) + 1 || undefined),
    },
  }),
);
