import type { Env } from '../cli/Command.ts';
import { klogWarning } from '../client/klogWarning.ts';
import type { BuildEnv } from './Root.ts';

/** Returns kubectl's environment for a build. kubectl passes Go's log to klog, at the level Info. */
export function buildEnv(env: Env): BuildEnv {
  const log = (text: string): void =>
    env.err(`I${klogWarning(env.transport.now(), 'log.go:244', text).slice(1)}`);
  return { ...env, log };
}
