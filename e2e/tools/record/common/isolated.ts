import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { networkInterfaces, tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Program } from './programs.ts';
import { buildProgram, BUILT_VERSION } from './programs.ts';

/** Set for the process in the namespace: its folder for temporary files. */
const WORK_VARIABLE = 'KUBARIUM_RECORD_WORK';

/** The process in the namespaces is their first, so all that it started ends with it. */
export const NAMESPACES = ['--net', '--pid', '--fork', '--kill-child', '--mount-proc'];

function requireTools(): void {
  const lacks = (tool: string): boolean => spawnSync(tool, ['--help']).error !== undefined;
  const missing = process.platform === 'linux' ? ['go', 'unshare', 'ip'].filter(lacks) : ['Linux'];
  if (missing.length === 0) return;
  console.error(`This command needs ${missing.join(', ')}.`);
  process.exit(2);
}

function restartInNamespace(): void {
  const work = mkdtempSync(join(tmpdir(), 'kubarium-'));
  const user = process.getuid?.() === 0 ? [] : ['--map-root-user'];
  const env = Object.entries(process.env).filter(([name]) => !/_proxy$/i.test(name));
  const { status } = spawnSync('unshare', [...user, ...NAMESPACES, ...process.argv], {
    stdio: 'inherit',
    env: { ...Object.fromEntries(env), [WORK_VARIABLE]: work },
  });
  if (status === 0) rmSync(work, { recursive: true, force: true });
  else console.error(`The logs are in ${work}.`);
  process.exitCode = status ?? 1;
}

/**
 * Builds the programs, then starts this command again in a network namespace that has only
 * loopback, and calls `run` there with a temporary folder.
 */
export async function isolated(
  programs: readonly Program[],
  run: (work: string) => Promise<void>,
): Promise<void> {
  const work = process.env[WORK_VARIABLE];
  if (work === undefined) {
    requireTools();
    console.error(`Building ${programs.join(', ')} (${BUILT_VERSION}); the first time is slow.`);
    programs.forEach(buildProgram);
    return restartInNamespace();
  }
  if (Object.keys(networkInterfaces()).length > 0)
    throw new Error(`${WORK_VARIABLE} is set outside of a new network namespace`);
  execFileSync('ip', ['link', 'set', 'lo', 'up']);
  // The first process of a namespace has no default action for a signal.
  process.on('SIGINT', () => process.exit(130));
  process.on('SIGTERM', () => process.exit(143));
  await run(work);
  process.exit();
}
