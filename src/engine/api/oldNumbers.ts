import { KUBERNETES_VERSION } from './release.ts';

/** Returns whether a version is one of 1.35, the release that a cluster can be upgraded from. */
export function isOld(version: string): boolean {
  return version.startsWith('v1.35.');
}

/** Returns whether a cluster can start with a version: it is one of 1.35 up to the simulated release. */
export function isKnownVersion(version: string): boolean {
  const minor = Number(/^v1\.(\d+)\.\d+$/.exec(version)?.[1]);
  return minor >= 35 && minor <= Number(KUBERNETES_VERSION.split('.')[1]);
}

/** The line that goes with such a version. */
export const OLD_NUMBERS =
  'hint: Kubarium reports version 1.35 so that you can practice upgrading, but all components behave as they do in 1.36\n';
