import type { ExecResult } from '../../../../engine/api/Request.ts';
import {
  absolutePath,
  baseName,
  childPath,
  dirName,
  isWithin,
} from '../../../../engine/shell/paths.ts';
import type { Command, Invocation } from '../../cli/Command.ts';
import type { Member } from '../../../../engine/shell/tools/files/tarFormat.ts';
import { readArchive, writeArchive } from '../../../../engine/shell/tools/files/tarFormat.ts';
import { KubectlError } from '../../../../engine/kubectl/errors.ts';
import { checkExit, runSession } from './session.ts';
import { containerTarget } from './target.ts';

type Exec = (command: readonly string[], stdin?: string) => Promise<Omit<ExecResult, 'stderr'>>;

/** `[NAMESPACE/]POD:PATH` */
const REMOTE = /^(?:([^/:]+)\/)?([^/:]+):(.*)$/;

function membersOf(c: Invocation, local: string, path: string): readonly Member[] {
  const owner = { uid: 0, gid: 0, modifiedAt: c.client.transport.now() };
  const text = c.env.readFile?.(local);
  if (text !== undefined) return [{ path, node: { ...owner, kind: 'file', text, mode: 0o644 } }];
  const names = c.env.listFiles?.(local);
  if (!names) throw new KubectlError(`${local} doesn't exist in local filesystem`);
  if (names.length === 0)
    return [{ path: `${path}/`, node: { ...owner, kind: 'directory', text: '', mode: 0o755 } }];
  return names.flatMap((name) => membersOf(c, childPath(local, name), childPath(path, name)));
}

async function upload(c: Invocation, exec: Exec, from: string, to: string): Promise<void> {
  const isDirectory = (await exec(['test', '-d', to])).exitCode === 0;
  const archive = writeArchive(membersOf(c, from, baseName(isDirectory ? from : to)));
  checkExit(
    (await exec(['tar', '-xmf', '-', '-C', isDirectory ? to : dirName(to)], archive)).exitCode,
  );
}

async function download(c: Invocation, exec: Exec, from: string, to: string): Promise<void> {
  const { writeFile } = c.env;
  if (!writeFile) throw new KubectlError(`open ${to}: read-only file system`);
  const { stdout, exitCode } = await exec(['tar', 'cf', '-', from]);
  checkExit(exitCode);
  const top = absolutePath('/', from);
  for (const { path, node } of readArchive(stdout)) {
    const own = absolutePath('/', path);
    if (!isWithin(own, top)) throw new KubectlError('tar contents corrupted');
    const local = own === top ? to : childPath(to, own.slice(childPath(top, '').length));
    if (node.kind === 'file') writeFile(local, node.text);
    if (node.kind === 'link')
      c.env.err(`warning: skipping symlink: "${local}" -> "${node.text}"\n`);
  }
}

/** `kubectl cp`, which runs tar in the container. Models: kubectl pkg/cmd/cp */
export const CP: Command = {
  flags: {
    container: { type: 'string', short: 'c' },
    'no-preserve': { type: 'bool' },
    retries: { type: 'int' },
  },
  async run(c) {
    if (c.args.length !== 2) throw new KubectlError('source and destination are required');
    const [from, to] = c.args.map((a) => REMOTE.exec(a));
    if (!from === !to)
      throw new KubectlError(
        `one of src or dest must be a ${from ? 'local' : 'remote'} file specification`,
      );
    const [, namespace = c.namespace, pod = '', path] = (from ?? to)!;
    if (!path) throw new KubectlError('filepath can not be empty');
    const target = await containerTarget({ ...c, namespace }, pod);
    const exec: Exec = async (command, stdin = '') => {
      let stdout = '';
      const env = { ...c.env, stdin, ask: undefined, out: (text: string) => void (stdout += text) };
      const exitCode = await runSession({ ...c, env }, target, {
        command,
        stdin: true,
        tty: false,
      });
      return { stdout, exitCode };
    };
    await (from ? download(c, exec, path, c.args[1]!) : upload(c, exec, c.args[0]!, path));
  },
};
