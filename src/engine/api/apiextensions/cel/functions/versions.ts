import { CelError } from '../CelError.ts';
import { CelOpaque } from '../CelValue.ts';

interface Version {
  readonly numbers: readonly [bigint, bigint, bigint];
  readonly pre: readonly string[];
}

type Semver = CelOpaque<Version>;

const DIGITS = /^\d+$/;
const WORD = /^[0-9A-Za-z-]+$/;

function numberIn(text: string, what: string): bigint {
  if (!DIGITS.test(text)) {
    throw new CelError(`Invalid character(s) found in ${what} number ${JSON.stringify(text)}`);
  }
  if (text.length > 1 && text.startsWith('0')) {
    const name = what[0]!.toUpperCase() + what.slice(1);
    throw new CelError(`${name} number must not contain leading zeroes ${JSON.stringify(text)}`);
  }
  return BigInt(text);
}

function checkWord(text: string, empty: string, what: string): void {
  if (text === '') throw new CelError(`${empty} is empty`);
  if (!WORD.test(text)) {
    throw new CelError(`Invalid character(s) found in ${what} ${JSON.stringify(text)}`);
  }
}

/** Splits at the first separator. */
function cut(text: string, sign: string): readonly [string, string | undefined] {
  const i = text.indexOf(sign);
  return i < 0 ? [text, undefined] : [text.slice(0, i), text.slice(i + 1)];
}

/** Models: github.com/blang/semver Parse */
function parse(text: string): Semver {
  if (text === '') throw new CelError('Version string empty');
  const [major = '', minor, ...others] = text.split('.');
  if (minor === undefined || others.length === 0) {
    throw new CelError('No Major.Minor.Patch elements found');
  }
  const first = [numberIn(major, 'major'), numberIn(minor, 'minor')] as const;
  const [numbered, build] = cut(others.join('.'), '+');
  const [patch, before] = cut(numbered, '-');
  const numbers = [...first, numberIn(patch, 'patch')] as const;
  const pre = before?.split('.') ?? [];
  for (const p of pre) {
    checkWord(p, 'Prerelease', 'prerelease');
    if (DIGITS.test(p) && p.length > 1 && p.startsWith('0')) {
      const what = 'Numeric PreRelease version must not contain leading zeroes';
      throw new CelError(`${what} ${JSON.stringify(p)}`);
    }
  }
  for (const b of build?.split('.') ?? []) checkWord(b, 'Build meta data', 'build meta data');
  const shown = `${numbers.join('.')}${before === undefined ? '' : `-${before}`}`;
  return new CelOpaque('kubernetes.Semver', shown, { numbers, pre });
}

/**
 * Also accepts `v1.2` and `1.02.0`.
 * Models: apiserver pkg/cel/library semverlib.go normalizeAndParse
 */
function tolerant(text: string): Semver {
  const [major = '', minor, ...others] = text.replace(/^v/, '').split('.');
  const parts = [major, ...(minor === undefined ? [] : [minor])];
  if (others.length > 0) parts.push(others.join('.'));
  const plain = parts.map((p) => p.replace(/^0+(?=\d)/, ''));
  if (plain.length < 3 && /[+-]/.test(plain[plain.length - 1]!)) {
    throw new CelError('short version cannot contain PreRelease/Build meta data');
  }
  while (plain.length < 3) plain.push('0');
  return parse(plain.join('.'));
}

function semver(text: string, normalize = false): Semver {
  return normalize ? tolerant(text) : parse(text);
}

function isSemver(text: string, normalize = false): boolean {
  try {
    return semver(text, normalize) !== undefined;
  } catch (error) {
    if (error instanceof CelError) return false;
    throw error;
  }
}

function comparePre(x: string | undefined, y: string | undefined): number {
  if (x === undefined || y === undefined) return x === y ? 0 : x === undefined ? -1 : 1;
  const [a, b] = [DIGITS.test(x), DIGITS.test(y)];
  if (a && b) return Math.sign(Number(BigInt(x) - BigInt(y)));
  if (a !== b) return a ? -1 : 1;
  return x < y ? -1 : x > y ? 1 : 0;
}

export function compareVersions({ value: x }: Semver, { value: y }: Semver): bigint {
  const i = x.numbers.findIndex((n, at) => n !== y.numbers[at]);
  if (i >= 0) return x.numbers[i]! < y.numbers[i]! ? -1n : 1n;
  if (x.pre.length === 0 || y.pre.length === 0)
    return BigInt(Math.sign(y.pre.length - x.pre.length));
  for (let at = 0; at < Math.max(x.pre.length, y.pre.length); at++) {
    const order = comparePre(x.pre[at], y.pre[at]);
    if (order !== 0) return BigInt(order);
  }
  return 0n;
}

export const VERSIONS = {
  isSemver,
  major: (v: Semver) => v.value.numbers[0],
  minor: (v: Semver) => v.value.numbers[1],
  patch: (v: Semver) => v.value.numbers[2],
  semver,
};
