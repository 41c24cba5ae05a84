import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, mkdtempSync, openSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Daemon } from '../common/Daemon.ts';
import { switchToEbpf } from './switchToEbpf.ts';

/** `ebpf` replaces kube-proxy in every cluster. */
export const MODE = process.env['KUBARIUM_MODE'] ?? '';

const KUBECONFIG = /KUBECONFIG=(\S+)/;
const PAGE = /^Page: (\S+)/m;

/** A running `kubarium serve`. */
export interface Served {
  /** For logs and reports. */
  readonly folder: string;
  readonly kubeconfig: string;
}

/** Starts a new cluster with three workers for the time of `use`. */
export async function withServed<T>(
  work: string,
  flags: readonly string[],
  use: (served: Served) => Promise<T>,
): Promise<T> {
  const folder = mkdtempSync(join(work, 'serve-'));
  const log = join(folder, 'serve.log');
  const args = ['dist/node/kubarium.js', 'serve', '--port', '0', '--nodes', '3', ...flags];
  const server = new Daemon(process.execPath, args, log, { CI: '1', KUBARIUM_HOME: folder });
  const printed = (pattern: RegExp) => pattern.exec(readFileSync(log, 'utf8'))?.[1];
  await server.until(async () => printed(KUBECONFIG) !== undefined);
  try {
    if (MODE === 'ebpf') await switchToEbpf(printed(PAGE)!);
    return await use({ folder, kubeconfig: printed(KUBECONFIG)! });
  } finally {
    await server.stop();
  }
}

/** Runs a suite's program to its end, whatever its exit code, and returns the path of its log. */
export async function runSuiteProgram(
  served: Served,
  file: string,
  args: readonly string[],
  env: NodeJS.ProcessEnv = {},
): Promise<string> {
  const log = join(served.folder, 'suite.log');
  const output = openSync(log, 'w');
  const child = spawn(file, args, {
    cwd: served.folder,
    stdio: ['ignore', output, output],
    env: { ...process.env, KUBECONFIG: served.kubeconfig, ...env },
  });
  await once(child, 'exit');
  closeSync(output);
  return log;
}
