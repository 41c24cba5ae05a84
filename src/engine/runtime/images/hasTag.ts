import type { Image } from './Image.ts';

/** Words of which tags consist, besides numbers. */
const WORDS = new Set(
  `latest stable mainline lts current edge rolling devel testing unstable oldstable oldoldstable sid
  experimental backports main master nightly tip alpha beta rc a b alpine slim glibc musl uclibc perl
  otel threaded debian ubuntu centos oracle oraclelinux ubi minimal innovation management apache fpm
  cli zts php jdk jre openjdk temurin corretto dind git rootless builder scratch linux debug distroless
  wheezy jessie stretch buster bullseye bookworm trixie forky precise trusty xenial bionic focal jammy
  noble plucky questing resolute carbon dubnium erbium fermium gallium hydrogen iron jod krypton
  stonking otp scala java amazonlinux`.split(/\s+/),
);

/** Returns whether a version is above a bound, as far as both have numbers. */
function isAbove(version: readonly number[], bound: readonly number[]): boolean {
  const at = version.findIndex((n, i) => n !== bound[i]);
  return at >= 0 && at < bound.length && version[at]! > bound[at]!;
}

function numbers(text: string): readonly number[] {
  return text.replace(/^v/, '').split('.').map(Number);
}

function isInRange(text: string, range: string): boolean {
  const [low = [], high = []] = range.split('..').map(numbers);
  const version = numbers(text);
  return (
    text.startsWith('v') === range.startsWith('v') &&
    !isAbove(low, version) &&
    !isAbove(version, high.slice(0, 2)) &&
    (version[2] ?? 0) <= (high[2] ?? Infinity)
  );
}

/**
 * Returns whether an image has a tag. An entry of `tags` is a tag, `any`, `-latest` (that tag does
 * not exist) or a range `1.6..1.31.15`: versions 1.6 to 1.31 with patch numbers up to 15. A range
 * includes the usual words (`stable-alpine`); one with a patch number allows no other suffixes.
 */
export function hasTag({ tags }: Image, tag: string): boolean {
  if (tags.includes('any') || tags.includes(tag)) return true;
  const ranges = tags.filter((entry) => entry.includes('..'));
  if (ranges.length === 0 || tags.includes(`-${tag}`)) return false;
  const version = /^v?\d+(\.\d+)*/.exec(tag)?.[0] ?? '';
  if (version !== '' && !ranges.some((range) => isInRange(version, range))) return false;
  const words = tag.slice(version.length).match(/[a-z]+/gi) ?? [];
  const isStrict = ranges.some((range) => /\d\.\d+\.\d+$/.test(range));
  if (isStrict) return words.every((word) => WORDS.has(word));
  return version !== '' || words.some((word) => WORDS.has(word));
}
