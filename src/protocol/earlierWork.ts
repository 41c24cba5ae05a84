import type { ClusterConfig } from '../engine/api/ClusterConfig.ts';
import { isOld } from '../engine/api/oldNumbers.ts';

/**
 * The last release of Kubarium that had the rules under which some work was made. Up to 1.4, no
 * webhook behind a Service was called. Up to 1.1, containers also stopped sooner and failed less often.
 */
export type EarlierRelease = '1.1' | '1.4';

/** What may behave differently in converted work. */
export interface ChangedBehavior {
  readonly containers: boolean;
  /** The names of the configurations whose webhooks were not called before. */
  readonly webhooks: readonly string[];
}

/** With these times, releases 1.2 to 1.5 marked work that had begun in 1.1 or in 1.4. */
export interface EarlierMarks {
  readonly strictFrom?: number | undefined;
  readonly webhooksFrom?: number | undefined;
}

/** Returns the release that work has been marked with. A mark that the work lacks is newer than the work. */
export function markedRelease({
  version,
  strictFrom,
  webhooksFrom,
}: EarlierMarks & { readonly version?: string | undefined }): EarlierRelease | undefined {
  if (version !== undefined) return undefined;
  if (strictFrom !== 0) return '1.1';
  return webhooksFrom === 0 ? undefined : '1.4';
}

/** The version of Kubernetes in work that has not stored one. */
export const UNSTATED_VERSION = 'v1.36.3';

/** Gives a cluster the version of Kubernetes that some work has stored, or else the one that it had then. */
export function withStoredVersion(config: ClusterConfig, stored?: string): ClusterConfig {
  const { version = '' } = config;
  return { ...config, version: stored ?? (isOld(version) ? version : UNSTATED_VERSION) };
}
