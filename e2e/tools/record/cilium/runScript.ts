import { spawnSync } from 'node:child_process';
import {
  chownSync,
  copyFileSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { programPath } from '../common/programs.ts';

const NOBODY = 65_534;

/** Root of a user namespace has no other user to change to, but is nobody in a further one. */
const hasAllUsers = (): boolean =>
  /\s4294967295\s/.test(readFileSync('/proc/self/uid_map', 'utf8'));

/** Calls `use` with a folder that holds Cilium's test program, and that the user nobody can write. */
export async function withProgramFolder(use: (folder: string) => Promise<void>): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'kubarium-cilium-'));
  try {
    mkdirSync(join(folder, 'testdata'));
    copyFileSync(programPath('cilium.test'), join(folder, 'cilium.test'));
    if (hasAllUsers()) chownSync(folder, NOBODY, NOBODY);
    await use(folder);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Runs a script as the user nobody. As root, the program would create real maps in the kernel. */
export function runScript(folder: string, script: string): void {
  writeFileSync(join(folder, 'testdata/case.txtar'), script);
  const asNobody = hasAllUsers()
    ? ['setpriv', `--reuid=${NOBODY}`, `--regid=${NOBODY}`, '--clear-groups']
    : ['unshare', '--user'];
  const [file, ...args] = [...asNobody, './cilium.test', '-test.run=^TestScript$'];
  const { status, stdout, stderr, error } = spawnSync(file, args, {
    cwd: folder,
    env: { PATH: process.env['PATH'], TMPDIR: folder },
    encoding: 'utf8',
    maxBuffer: 2 ** 28,
  });
  if (status !== 0) throw error ?? new Error(`${stdout}${stderr}`.slice(-3000));
}
