import type { DockerApi, DockerCall } from '../../../engine/api/DockerCall.ts';
import { DOCKER_PATH } from '../../../engine/api/DockerCall.ts';
import type { SessionOutput } from '../../../engine/api/Request.ts';
import type { Files } from '../../../engine/shell/Files.ts';
import { ToolError } from '../../../engine/shell/ToolError.ts';
import type { Env } from '../../kubectl/cli/Command.ts';
import type { Workstation } from '../Workstation.ts';

/** One run of `docker` or `podman`. */
export interface DockerRun extends Env {
  /** The words after the verb. */
  readonly args: readonly string[];
  readonly isPodman: boolean;
  readonly files: Files;
  readonly workstation: Workstation;
  /** Counts the calls that can change something. Undo returns to before the first. */
  readonly changes?: { count: number };
}

/** A verb. Returns its exit code, or nothing for success. */
export type DockerVerb = (run: DockerRun) => Promise<number | void>;

/** A refusal of the container engine. */
export class DaemonError extends ToolError {}

type Connection = Pick<DockerRun, 'transport' | 'changes'>;

const READS = new Set<DockerCall['call']>([
  'images',
  'image',
  'save',
  'containers',
  'container',
  'logs',
  'read',
  'planLocalBuild',
]);

/** Sends a call to the container engine. Throws `DaemonError`. */
export async function send({ transport, changes }: Connection, body: DockerCall) {
  const method = READS.has(body.call) ? 'GET' : 'POST';
  const continues = method === 'POST' && changes !== undefined && changes.count++ > 0;
  const response = await transport.request({
    method,
    path: DOCKER_PATH,
    body,
    ...(continues && { query: { continues: 'true' } }),
  });
  if (response.code !== 200)
    throw new DaemonError('not modelled: containers outside of Pods in this cluster');
  const answer = response.body as { error?: string; result?: unknown; streams?: SessionOutput };
  if (answer.error !== undefined) throw new DaemonError(answer.error);
  return answer;
}

/** Runs an operation of the container engine. Throws `DaemonError`. */
export async function call<K extends keyof DockerApi>(
  to: Connection,
  name: K,
  query: Parameters<DockerApi[K]>[0],
) {
  return (await send(to, { call: name, query })).result as ReturnType<DockerApi[K]>;
}

/** Returns undefined for a refusal of the engine; for `catch`. */
export function ignoreRefusal(error: unknown): undefined {
  if (error instanceof DaemonError) return undefined;
  throw error;
}

/** Prints an error and returns the exit code. */
export function report({ err, isPodman }: DockerRun, error: unknown): number {
  if (!(error instanceof ToolError)) throw error;
  err(
    `Error${error instanceof DaemonError && !isPodman ? ' response from daemon' : ''}: ${error.message}\n`,
  );
  return isPodman && error.code === 1 ? 125 : error.code;
}

/** Returns operands whose number is within limits, or throws. */
export function counted(
  operands: readonly string[],
  least: number,
  most = least,
): readonly string[] {
  if (operands.length >= least && operands.length <= most) return operands;
  throw new ToolError(
    `this command requires ${most > least ? 'at least ' : ''}${least} argument${least === 1 ? '' : 's'}`,
  );
}

/** Runs an action for each name, also after a failure. Returns the exit code. */
export async function forEachRef(
  run: DockerRun,
  refs: readonly string[],
  action: (ref: string) => Promise<unknown>,
): Promise<number> {
  let code = 0;
  for (const ref of refs) {
    run.signal.throwIfAborted();
    code =
      (await action(ref).then(
        () => 0,
        (error: unknown) => report(run, error),
      )) || code;
  }
  return code;
}

/** Splits `NAME=VALUE` words. A name without a value takes that of `inherited`, if there is one. */
export function parsePairs(
  words: readonly string[],
  inherited: Env['variables'] = {},
): Record<string, string> {
  return Object.fromEntries(
    words.flatMap((word) => {
      const at = word.indexOf('=');
      if (at >= 0) return [[word.slice(0, at), word.slice(at + 1)]];
      return Object.hasOwn(inherited, word) ? [[word, inherited[word]!]] : [];
    }),
  );
}
