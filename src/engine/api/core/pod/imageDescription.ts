/** The response to a path. A path that ends with `*` matches by prefix. */
export interface DescribedPath {
  readonly path: string;
  /** `settings` is a page with the container's variables and mounted files. */
  readonly status: number | 'settings';
  readonly text?: string;
}

/** What a user says that the program of an image does. Times are in seconds. */
export interface ImageDescription {
  /** Whether the registry has the tag. */
  readonly tag?: 'missing' | 'exists';
  /** The nodes have credentials of their own for its registry, as a cloud gives them. */
  readonly pull?: 'node';
  /** CPU time before the server listens, which is the wall time at one core. */
  readonly start?: number;
  /** CPU time per request. */
  readonly cpu?: number;
  readonly threads?: number;
  /** Waiting time per request, which uses no CPU. */
  readonly delay?: number;
  /** Bytes at the start. */
  readonly memory?: number;
  /** Bytes per second. */
  readonly grow?: number;
  /** Its reaction to the stop signal. */
  readonly stop?: 'drain' | 'exit' | 'ignore';
  readonly paths?: readonly DescribedPath[];
  /** Every request gets a 500 from this age on; Infinity for never. */
  readonly fail?: number;
  /** It exits at this age; Infinity for never. */
  readonly after?: number;
  readonly exit?: number;
  /** Replaces the ports that the Pod declares. */
  readonly listen?: readonly number[];
  /** Without one of these variables it exits with 1. */
  readonly needs?: readonly string[];
  /** Replaces the hosts that its configuration names: `db:5432`, `http://api/items`. */
  readonly calls?: readonly string[];
  /** Its exec probes run, instead of being assumed to pass. */
  readonly probes?: 'run';
}

/** The name before the `=` of a word, other than a path. */
export type DescriptionKey = Exclude<keyof ImageDescription, 'paths'>;

const MICROSECONDS = { us: 1, ms: 1e3, s: 1e6, m: 60e6, h: 3600e6 };
const BYTES = { Ki: 2 ** 10, Mi: 2 ** 20, Gi: 2 ** 30, k: 1e3, M: 1e6, G: 1e9 };
const HOUR = 3600;
const TEBIBYTE = 2 ** 40;

const CALL = /^(?:[a-z][a-z\d+]*:\/\/)?[a-z][a-z\d.-]*(?::(\d{2,5}))?(?:\/[\w./~%-]*)?$/i;

function isCall(text: string): boolean {
  const found = CALL.exec(text);
  return found !== null && Number(found[1] ?? 0) <= 65_535;
}

const within = (value: number, least: number, most: number): number | undefined =>
  value >= least && value <= most ? value : undefined;

/** Returns NaN unless the text is a number with one of the units. */
function amount(text: string, units: Readonly<Record<string, number>>): number {
  const [, number, unit = ''] = /^(\d{1,6}(?:\.\d{1,3})?)([a-z]{1,2})$/i.exec(text) ?? [];
  return Number(number) * (units[unit] ?? NaN);
}

const seconds = (text: string, most = HOUR) =>
  within(Math.round(amount(text, MICROSECONDS)) / 1e6, 0, most);
const age = (text: string) => (text === 'never' ? Infinity : seconds(text, Infinity));
const bytes = (text: string) => within(Math.round(amount(text, BYTES)), 0, TEBIBYTE);
const integer = (text: string, least: number, most: number) =>
  /^\d+$/.test(text) ? within(Number(text), least, most) : undefined;

function list(text: string, isValid: (item: string) => unknown): string[] | undefined {
  const items = text.split(',');
  return items.every(isValid) ? items : undefined;
}

const PARSERS: { readonly [K in DescriptionKey]: (value: string) => ImageDescription[K] } = {
  tag: (value) => (['missing', 'exists'] as const).find((known) => known === value),
  pull: (value) => (value === 'node' ? value : undefined),
  start: seconds,
  cpu: seconds,
  threads: (value) => integer(value, 1, 1024),
  delay: seconds,
  memory: bytes,
  grow(value) {
    const size = /\/[smh]$/.test(value) ? bytes(value.slice(0, -2)) : undefined;
    return size && size / seconds(`1${value.at(-1)}`)!;
  },
  stop: (value) => (['drain', 'exit', 'ignore'] as const).find((known) => known === value),
  fail: age,
  after: age,
  exit: (value) => integer(value, 0, 255),
  listen(value) {
    const ports = value === 'none' ? [] : list(value, (port) => integer(port, 1, 65_535));
    return ports && [...new Set(ports.map(Number))];
  },
  needs: (value) => list(value, (name) => /^[\w.-]+$/.test(name)),
  calls: (value) => (value === 'none' ? [] : list(value, isCall)),
  probes: (value) => (value === 'run' ? value : undefined),
};

function parsePath(path: string, value: string): DescribedPath | undefined {
  if (!/^\/[\w./~%:@+-]*\*?$/.test(path)) return undefined;
  if (value === 'settings') return { path, status: value };
  const [, status, text] = /^([2-5]\d\d)(?::(.+))?$/.exec(value) ?? [];
  if (!status) return undefined;
  try {
    const unquoted = text?.startsWith('"') ? (JSON.parse(text) as string) : text;
    return { path, status: Number(status), ...(unquoted !== undefined && { text: unquoted }) };
  } catch {
    return undefined;
  }
}

/** Splits a description at the spaces outside a quoted text. A comma or semicolon may follow a word. */
export function descriptionWords(text: string): readonly string[] {
  const words = text.match(/\/[^\s=]*=\d+:"(?:[^"\\]|\\.)*"\S*|\S+/g) ?? [];
  return words.map((word) => word.replace(/(.)[,;]$/, '$1'));
}

/** Splits a word at its first `=`. */
export function keyAndValue(word: string): readonly [string, string] {
  const at = word.indexOf('=');
  return at < 0 ? [word, ''] : [word.slice(0, at), word.slice(at + 1)];
}

/**
 * Parses `start=20s /healthz=503 after=2m exit=3`, or returns its first invalid word. Of two words
 * with the same name, the later one counts.
 */
export function parseDescription(text: string): ImageDescription | { readonly invalid: string } {
  const fields: ImageDescription = {};
  const paths = new Map<string, DescribedPath>();
  for (const word of descriptionWords(text)) {
    const [key, value] = keyAndValue(word);
    const path = parsePath(key, value);
    const field = Object.hasOwn(PARSERS, key) ? PARSERS[key as DescriptionKey](value) : undefined;
    if (path) paths.set(key, path);
    else if (field === undefined) return { invalid: word };
    else Object.assign(fields, { [key]: field });
  }
  return paths.size > 0 ? { ...fields, paths: [...paths.values()] } : fields;
}

/** It is the stand-in that reports an invalid word. */
const REPLACING = new Set(['listen', 'after', 'exit', 'needs', 'calls', 'probes', 'invalid']);

/**
 * Returns whether an annotation asks for a stand-in even where the image's own program is simulated.
 * Words about time, memory and responses only adjust that program.
 */
export function asksForStandIn(annotation: string | undefined): boolean {
  if (annotation === undefined) return false;
  const keys = Object.keys(parseDescription(annotation));
  return keys.length === 0 || keys.some((key) => REPLACING.has(key));
}
