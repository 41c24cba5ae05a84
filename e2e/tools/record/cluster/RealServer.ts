import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { splitLine } from '../../../../src/clients/kubectl/cli/splitLine.ts';
import type { Said } from '../../../../src/tooling/testing/golden/Topic.ts';
import { CONTEXT, TIMEOUT, userOf } from '../../../../src/tooling/testing/golden/Topic.ts';
import { startControlPlane } from '../common/ControlPlane.ts';
import { programPath } from '../common/programs.ts';
import { ApiClient } from './ApiClient.ts';

const PORT = Number(new URL(CONTEXT.server).port);

export const ETCD_URL = `http://127.0.0.1:${PORT + 1}`;

/** The groups of users, by name. */
export type Users = Readonly<Record<string, readonly string[]>>;

const PEOPLE: Users = Object.fromEntries(
  ['admin', 'alice'].map((u) => [u, userOf(u).groups ?? []]),
);

export interface KubectlOptions {
  readonly stdin?: string | undefined;
  readonly user?: string | undefined;
  /** Cuts the command off. */
  readonly signal?: AbortSignal;
}

/** A real etcd and API server, and kubectl with a current namespace. A user's token is its name. */
export class RealServer {
  readonly api = new ApiClient(CONTEXT.server, 'admin');
  /** Holds the logs and keys. */
  readonly folder: string;
  readonly #namespace: string;

  private constructor(folder: string, namespace: string) {
    this.folder = folder;
    this.#namespace = namespace;
  }

  static async start(
    work: string,
    namespace: string,
    { users, flags }: { readonly users?: Users; readonly flags?: Record<string, string> } = {},
  ): Promise<RealServer> {
    const tokens = Object.entries({ ...PEOPLE, ...users }).map(
      ([name, groups]) => `${name},${name},${name},"${groups.join()}"`,
    );
    const { folder } = await startControlPlane(work, { port: PORT, tokens, flags: flags ?? {} });
    const server = new RealServer(folder, namespace);
    for (const user of Object.keys({ ...PEOPLE, ...users })) server.#writeKubeconfig(user);
    // Fills kubectl's cache of discovery.
    await server.kubectl('kubectl api-resources');
    return server;
  }

  kubeconfig(user: string): string {
    return join(this.folder, `${user}.kubeconfig`);
  }

  #writeKubeconfig(user: string): void {
    const { context, cluster, server } = CONTEXT;
    const config = {
      'current-context': context,
      clusters: [{ name: cluster, cluster: { server, 'insecure-skip-tls-verify': true } }],
      users: [{ name: user, user: { token: user } }],
      contexts: [{ name: context, context: { cluster, user, namespace: this.#namespace } }],
    };
    writeFileSync(this.kubeconfig(user), JSON.stringify(config));
  }

  /** Runs a command line, without a shell. */
  async kubectl(
    line: string,
    { stdin, user = 'admin', signal }: KubectlOptions = {},
  ): Promise<Said> {
    const child = spawn(programPath('kubectl'), splitLine(line).slice(1), {
      cwd: this.folder,
      env: {
        PATH: process.env['PATH'],
        HOME: this.folder,
        KUBECONFIG: this.kubeconfig(user),
        TZ: 'UTC',
      },
    });
    const kill = (): void => void child.kill('SIGKILL');
    signal?.addEventListener('abort', kill);
    // A command may end without reading its input.
    child.stdin.on('error', () => undefined).end(stdin);
    const [stdout, stderr] = await Promise.all([
      text(child.stdout),
      text(child.stderr),
      once(child, 'exit'),
    ]);
    signal?.removeEventListener('abort', kill);
    return { stdout, stderr, exitCode: child.exitCode ?? TIMEOUT };
  }

  /** Runs a command line that must succeed. */
  async prepare(line: string, stdin?: string): Promise<void> {
    const { exitCode, stderr } = await this.kubectl(line, { stdin });
    if (exitCode !== 0) throw new Error(`${line}: ${stderr}`);
  }
}
