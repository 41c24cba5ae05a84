// Models: github.com/Masterminds/semver/v3, which is behind Helm's `semverCompare`.

/** A semantic version. */
export interface Version {
  /** Major, minor and patch. */
  readonly numbers: readonly bigint[];
  /** The identifiers of a prerelease. */
  readonly pre: readonly string[];
}

/** The version in a comparison. `given` counts its numbers before a wildcard or the end. */
interface Bound extends Version {
  readonly given: number;
}

type Test = (version: Version, bound: Bound) => boolean;

const SUFFIXES = /^(?:-([a-z\d-]+(?:\.[a-z\d-]+)*))?(?:\+[a-z\d-]+(?:\.[a-z\d-]+)*)?$/i;
const HYPHEN_RANGE = /(?<![\w.*+-])([\w.*+-]+)\s+-\s+([\w.*+-]+)\s*/g;
const COMPARISON = /^(!=|[<>]=|=[<>]|~>|[=<>~^]|)\s*v?((?:[\dxX*|]+\.){0,2}[\dxX*|]+)([-+].*|)$/;

const sign = <T>(a: T, b: T): number => (a < b ? -1 : a > b ? 1 : 0);
const isNumber = (text: string): boolean => /^\d+$/.test(text);

/** Returns a version, or why it is none. */
function versionOf(parts: readonly string[], suffixes: string): Version | string {
  const match = SUFFIXES.exec(suffixes);
  if (!match || !parts.every(isNumber)) return 'invalid semantic version';
  const huge = parts.find((part) => BigInt(part) >= 2n ** 64n);
  if (huge)
    return `error parsing version segment: strconv.ParseUint: parsing "${huge}": value out of range`;
  const pre = match[1]?.split('.') ?? [];
  if (pre.some((id) => /^0\d+$/.test(id))) return 'version segment starts with 0';
  return { numbers: [0, 1, 2].map((i) => BigInt(parts[i] ?? 0)), pre };
}

function compareIdentifiers(a: string | undefined, b: string | undefined): number {
  if (a === undefined || b === undefined) return a === undefined ? -1 : 1;
  if (isNumber(a) && isNumber(b)) return sign(BigInt(a), BigInt(b));
  return sign(isNumber(b), isNumber(a)) || sign(a, b);
}

function comparePrereleases({ pre: a }: Version, { pre: b }: Version): number {
  if (a.length === 0 || b.length === 0) return sign(b.length, a.length);
  const longer = a.length > b.length ? a : b;
  return longer.map((_, i) => compareIdentifiers(a[i], b[i])).find(Boolean) ?? 0;
}

/** Compares the first `count` numbers. */
function compareNumbers(a: Version, b: Version, count: number): number {
  const orders = a.numbers.slice(0, count).map((n, i) => sign(n, b.numbers[i]!));
  return orders.find(Boolean) ?? 0;
}

/** Returns -1, 0 or 1. */
export const compareVersions = (a: Version, b: Version): number =>
  compareNumbers(a, b, 3) || comparePrereleases(a, b);

/** Compares with all versions that a bound such as `1.2` or `1.x` covers. */
const compareGiven = (v: Version, b: Bound): number =>
  b.given === 3 ? compareVersions(v, b) : compareNumbers(v, b, b.given);

const isFrom = (v: Version, b: Bound, sameNumbers: number): boolean =>
  compareVersions(v, b) >= 0 && compareNumbers(v, b, sameNumbers) === 0;

const tilde: Test = (v, b) =>
  isFrom(v, b, b.given === 3 && !b.numbers.some(Boolean) ? 0 : Math.min(b.given, 2));

const caret: Test = (v, b) =>
  isFrom(v, b, b.numbers.findIndex((n, i) => n > 0 || i === (b.given || 3) - 1) + 1);

const equal: Test = (v, b) => (b.given === 3 ? compareVersions(v, b) === 0 : tilde(v, b));
const atLeast: Test = (v, b) => compareVersions(v, b) >= 0;

// With `*` alone, the next three treat the bound in part as 0.0.0.
const atMost: Test = (v, b) => (b.given ? compareGiven(v, b) : compareNumbers(v, b, 2)) <= 0;
const above: Test = (v, b) => (b.given ? compareGiven(v, b) : compareVersions(v, b)) > 0;
const unequal: Test = (v, b) =>
  (b.given ? compareGiven(v, b) : compareVersions(v, b)) !== 0 ||
  (b.given === 2 && comparePrereleases(v, b) !== 0);

const TESTS: Readonly<Record<string, Test>> = {
  '': equal,
  '=': equal,
  '!=': unequal,
  '>': above,
  '<': (v, b) => compareVersions(v, b) < 0,
  '>=': atLeast,
  '=>': atLeast,
  '<=': atMost,
  '=<': atMost,
  '~': tilde,
  '~>': tilde,
  '^': caret,
};

/** Parses the comparisons of one alternative, which must all hold. */
function comparisonsOf(text: string): readonly (readonly [Test, Bound])[] {
  const words = text.trim().split(/(?<![=<>~^\s])(?:\s*,\s*|\s+)/);
  return words.map((word) => {
    const match = COMPARISON.exec(word);
    if (!match || !SUFFIXES.test(match[3]!))
      throw new Error(`improper constraint: ${JSON.stringify(text)}`);
    const parts = match[2]!.split('.');
    const given = [...parts, '*'].findIndex((part) => /^[xX*]$/.test(part));
    const bound = versionOf(parts.slice(0, given), match[3]!);
    if (typeof bound === 'string') throw new Error('constraint parser error');
    return [TESTS[match[1]!]!, { ...bound, given }];
  });
}

const alternativesOf = (range: string) =>
  range.replace(HYPHEN_RANGE, '>= $1, <= $2 ').split('||').map(comparisonsOf);

/** Reads a version; `v1.2` is one too. Throws when it is malformed. */
export function parseVersion(text: string): Version {
  const [, numbers = '', suffixes = ''] = /^v?((?:\d+\.){0,2}\d+)(.*)$/s.exec(text) ?? [];
  const version = versionOf(numbers.split('.'), suffixes);
  if (typeof version === 'string') throw new Error(version);
  return version;
}

/** Returns whether a version lies in a range; false when either is malformed. */
export function isInRange(range: string, text: string): boolean {
  try {
    return semverCompare(range, text);
  } catch {
    return false;
  }
}

/** Returns whether a text is a version. */
export function isVersion(text: string): boolean {
  return isInRange('>=0.0.0-0', text);
}

/** Returns whether a version lies in a range. Throws when either is malformed. */
export function semverCompare(range: string, text: string): boolean {
  const alternatives = alternativesOf(range);
  const version = parseVersion(text);
  // A prerelease matches only an alternative that names one.
  return alternatives.some(
    (all) =>
      (version.pre.length === 0 || all.some(([, bound]) => bound.pre.length > 0)) &&
      all.every(([test, bound]) => test(version, bound)),
  );
}

/** Returns a version in a range, at or just above one of its bounds; undefined if the range is empty. */
export function versionInRange(range: string): string | undefined {
  const nearBounds = alternativesOf(range)
    .flat()
    .flatMap(
      ([
        ,
        {
          numbers: [major = 0n, minor = 0n, patch = 0n],
          pre,
        },
      ]) => [
        `${major}.${minor}.${patch}${pre.length > 0 ? `-${pre.join('.')}` : ''}`,
        `${major}.${minor}.${patch + 1n}`,
        `${major}.${minor + 1n}.0`,
        `${major + 1n}.0.0`,
      ],
    );
  return [...nearBounds, '0.1.0', '0.0.0'].find((version) => isInRange(range, version));
}
