import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { ShellTestHost } from '../../tooling/testing/ShellTestHost.ts';

/**
 * Each table has scripts (`$ `, continued by `> `) with what a real shell gave for them: standard
 * output (`|`), standard error (`!`) and an exit code other than 0 (`?`). `\` follows a line without
 * a newline. `RECORD_SHELL=bash npx vitest run snippets` rewrites the results of one shell.
 */
const TABLES = [
  ['language', 'bash'],
  ['tools', 'bash'],
  ['dash', 'dash'],
  ['busybox', 'ash'],
] as const;

function resultText(stdout: string, stderr: string, code: number | null | undefined): string {
  const marked = (mark: string, text: string): string =>
    text.replace(/[^\n]+\n?|\n/g, (line) => mark + line + (line.endsWith('\n') ? '' : '\n\\\n'));
  return marked('|', stdout) + marked('!', stderr) + (code === 0 ? '' : `?${code}\n`);
}

function readTable(path: string): readonly { source: string; script: string; result: string }[] {
  const entries = readFileSync(path, 'utf8').matchAll(/^(\$ .*\n(?:>.*\n)*)((?:[|!?\\].*\n)*)/gm);
  return [...entries].map(([, source = '', result = '']) => {
    return { source, script: source.replace(/^[$>] ?/gm, '').slice(0, -1), result };
  });
}

function realResult(shell: string, script: string): string {
  const cwd = mkdtempSync(join(tmpdir(), 'snippet-'));
  const env = { PATH: process.env['PATH'], HOME: '/home/me', LC_ALL: 'C' };
  const run = spawnSync(shell, ['-c', script], {
    cwd,
    env,
    encoding: 'utf8',
    stdio: ['ignore'],
    timeout: 20_000,
  });
  rmSync(cwd, { recursive: true });
  return resultText(run.stdout, run.stderr, run.status);
}

describe.each(TABLES)(
  '[SH1] [SH2] [SH3] snippets/%s.txt gives the results of a real %s',
  (name, shell) => {
    const path = join(import.meta.dirname, 'snippets', `${name}.txt`);
    if (process.env['RECORD_SHELL'] === shell) {
      writeFileSync(
        path,
        readTable(path)
          .map((e) => e.source + realResult(shell, e.script))
          .join('\n'),
      );
    }

    it.each(readTable(path).map((e) => [e.script, e.result]))('%s', (script, result) => {
      const { stdout, stderr, exitCode } = new ShellTestHost([shell, '-c', script]).advance();
      expect(resultText(stdout, stderr, exitCode)).toBe(result);
    });
  },
);
