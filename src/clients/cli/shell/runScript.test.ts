import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { afterAll, describe, expect, it } from 'vitest';
import { bootDriver } from '../../library/bootDriver.ts';
import { createShell } from '../../library/createShell.ts';
import { folderFiles } from './folderFiles.ts';
import { runScript } from './runScript.ts';

const folder = mkdtempSync(join(tmpdir(), 'kubarium-shell-'));
afterAll(() => rmSync(folder, { recursive: true }));

async function run(...lines: string[]) {
  const driver = bootDriver({ nodes: 1, controlPlanes: 1 });
  const shell = createShell(driver, folderFiles(folder));
  let output = '';
  const out = (text: string): void => void (output += text);
  const io = { out, err: out, clear: () => undefined };
  const code = await runScript(
    { driver, shell, io },
    Readable.from(lines)[Symbol.asyncIterator](),
    10e6,
  );
  shell.close();
  return { code, output };
}

describe('kubarium shell', () => {
  it('runs commands of several lines and waits beyond the timeout', async () => {
    const { code, output } = await run(
      'for n in a b; do',
      'kubectl run $n --image=nginx:1.27',
      'done',
      'wait 30s',
      'kubectl get pods | grep -c Running',
    );
    expect([code, output]).toEqual([0, 'pod/a created\npod/b created\n2\n']);
  });

  it('exits with the code of the last command, of exit, of set -e, or of the timeout', async () => {
    expect((await run('kubectl get pod none', '', '# end')).code).toBe(1);
    expect(await run('exit 3', 'echo no')).toMatchObject({
      code: 3,
      output: expect.not.stringContaining('no'),
    });
    expect(await run('set -e', 'false', 'echo no')).toEqual({ code: 1, output: '' });
    expect((await run('kubectl get nodes -w')).code).toBe(124);
  });

  it('reads and writes real files and deletes none', async () => {
    writeFileSync(join(folder, 'in.txt'), 'text');
    await run(
      'kubectl create cm a --from-file=in.txt -o jsonpath="{.data}" > out.txt',
      'rm in.txt',
    );
    expect(readFileSync(join(folder, 'out.txt'), 'utf8')).toBe('{"in.txt":"text"}');
    expect(readFileSync(join(folder, 'in.txt'), 'utf8')).toBe('text');
    expect((await run('kubectl edit ns default')).output).toContain('not modelled');
  });
});
