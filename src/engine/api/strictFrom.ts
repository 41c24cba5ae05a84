import type { ClusterConfig } from './ClusterConfig.ts';

/** The `strictFrom` for replaying work of 1.1.0 or earlier whose end is not known yet. */
export const NEVER_STRICT = Number.MAX_SAFE_INTEGER;

/** Returns a configuration with another `strictFrom`; 0 removes it. */
export function withStrictFrom(config: ClusterConfig, strictFrom: number): ClusterConfig {
  const { strictFrom: _, ...rest } = config;
  return strictFrom > 0 ? { ...rest, strictFrom } : rest;
}

/** Returns a configuration without the times that keep the rules of earlier releases. They do not change the boot. */
export function withPresentRules(config: ClusterConfig): ClusterConfig {
  const { strictFrom: _, webhooksFrom: __, ...rest } = config;
  return rest;
}
