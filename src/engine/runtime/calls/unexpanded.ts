import type { LoginPart } from '../../sim/FailureReason.ts';
import { HOST_KEY } from './hostsIn.ts';

/** A `$(NAME)` in a host, a URL or a login that has not become a usable value. */
export interface Unexpanded {
  /** The variable that has it, or `command` or `args`. */
  readonly where: string;
  /** The option or key before it, or else that variable. */
  readonly key: string;
  /** `$(NAME)`, or the `tcp://IP:PORT` of a Service's variable in the place of a port. */
  readonly literal: string;
  readonly part: 'address' | LoginPart;
  /** It is part of an address, also as its user or password. */
  readonly isInAddress: boolean;
}

/** What a container receives. */
interface Received {
  readonly env: Readonly<Record<string, string>>;
  readonly command: readonly string[];
  readonly args: readonly string[];
}

const LITERAL =
  /\$\([a-z_][\w.-]{0,252}\)|(?<=(?:^|\/\/|@)[\w.-]{1,253}:)(?:tcp|udp):\/\/[\d.]+:\d+/gi;

/** A longer text is no address. */
const TEXT_MAX = 4096;

const URL_KEY = /(?:ur[li]|dsn|server|broker)s?$/i;
const LOGIN_KEYS: readonly (readonly [LoginPart, RegExp])[] = [
  ['password', /(?:passw(?:or)?d|(?:^|[_.-]|require)pass|(?:^|_)pwd?)$/i],
  ['user', /(?:^|[_.-]|pg)user_?(?:name)?$/i],
  ['database', /(?:^|[_.-]|pg)(?:db|database)_?(?:name)?$/i],
];

/** A shell runs `$(NAME)` in its script as a command. */
const SHELL = /(?:^|\/)(?:ba|a|da|z)?sh$|^-\w*c$/;

/** Returns what a literal is part of, by the text around it and the name of its setting. */
function partOf(before: string, after: string, key: string) {
  if (`${before}${after}`.includes('://')) {
    const isLogin = /:\/\/[^/@]*$/.test(before) && /^[^/]*@/.test(after);
    const login = /:\/\/.*:/.test(before) ? 'password' : 'user';
    return { part: isLogin ? login : 'address', isInAddress: true } as const;
  }
  const [part] = LOGIN_KEYS.find(([, name]) => name.test(key)) ?? [];
  if (part) return { part, isInAddress: false };
  const isAddress = HOST_KEY.test(key) || URL_KEY.test(key) || /^[\w.-]*:\d{2,5}\b/.test(after);
  return isAddress ? ({ part: 'address', isInAddress: true } as const) : undefined;
}

/** `name` is the setting of a word that has none before it. */
function literalsIn(where: string, words: readonly string[], name: string): Unexpanded[] {
  return words.flatMap((word, i) => {
    if (word.length > TEXT_MAX) return [];
    const option = words[i - 1]?.startsWith('-') ? words[i - 1]! : name;
    return [...word.matchAll(LITERAL)].flatMap(({ 0: literal, index }) => {
      // In a command line, `$(hostname)` may be meant for a shell that runs it later.
      if (name === '' && /^\$.*[a-z]/.test(literal)) return [];
      const before = word.slice(0, index);
      const key = /([\w.-]+)=[^=]*$/.exec(before)?.[1] ?? option;
      const own = literal.startsWith('$') ? before : `${before}://`;
      const found = partOf(own, word.slice(index + literal.length), key);
      return found ? { where, key, literal, ...found } : [];
    });
  });
}

/** `DB_PORT` is part of the address in `DB_HOST`. */
function settingOf(variable: string, env: Received['env']): string {
  const host = variable.replace(/PORT$/, 'HOST');
  return Object.hasOwn(env, host) ? host : variable;
}

/** Returns the references that a container receives as text in its hosts, URLs and logins. Each is listed once. */
export function unexpandedIn({ env, command, args }: Received): readonly Unexpanded[] {
  const line = [...command, ...args];
  if (line.some((word) => /\beval\s/.test(word))) return [];
  const inVariables = Object.entries(env).flatMap(([name, value]) => {
    if (!/\$\(|:(?:tcp|udp):/.test(value) || value.trim().includes('\n')) return [];
    const words = value.trim().split(/[\s;]+/);
    return literalsIn(name, words, words.length === 1 ? settingOf(name, env) : '');
  });
  const inLine = line.some((word) => SHELL.test(word))
    ? []
    : [...literalsIn('command', command, ''), ...literalsIn('args', args, '')];
  return [...inVariables, ...inLine].filter(
    (one, i, all) => all.findIndex(({ literal }) => literal === one.literal) === i,
  );
}
