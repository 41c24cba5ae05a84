import { KUBERNETES_VERSION } from '../../../engine/api/release.ts';

/** The newest patch of each minor release that the package repositories and the registry have. */
const NEWEST: Readonly<Record<number, string>> = { 35: 'v1.35.7', 36: KUBERNETES_VERSION };

/** Returns the minor and the patch of `v1.35.7`. */
function numbersOf(version: string): readonly [minor: number, patch: number] {
  const [, minor = 0, patch = 0] = version.split('.').map((part) => parseInt(part, 10));
  return [minor, patch];
}

export function minorOf(version: string): number {
  return numbersOf(version)[0];
}

/** Compares two versions of Kubernetes 1, for sorting. */
export function compareVersions(a: string, b: string): number {
  const [x, y] = [numbersOf(a), numbersOf(b)];
  return x[0] - y[0] || x[1] - y[1];
}

/** Returns the releases of a minor version, the newest first; none for a minor that is not modelled. */
export function releasesOf(minor: number): readonly string[] {
  const count = NEWEST[minor] ? numbersOf(NEWEST[minor])[1] + 1 : 0;
  return Array.from({ length: count }, (_, i) => `v1.${minor}.${count - 1 - i}`);
}
