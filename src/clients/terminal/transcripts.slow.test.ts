import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { quoteRegex } from '../../engine/shell/text/Regex.ts';
import type { ClusterOptions } from '../library/api.ts';
import { bootDriver } from '../library/bootDriver.ts';
import { createShell, withTimeout } from '../library/createShell.ts';

/**
 * A transcript has sessions (`## title`), each on a new cluster, with commands (`$ `, continued by
 * `> `) and their output. `…` matches any text within a line, or any lines when it is alone.
 * A title that begins with `scenario NAME:` or `N control planes:` chooses the cluster.
 * A line that begins with `# [ID]` cites the rule of a SPEC.md that the next command checks.
 * The output in jq.txt, awk.txt and offline.txt was recorded from jq 1.8.2, mawk 1.3.4 and
 * kubectl 1.34.3. Other expectations are model-written, unless a session's title names a source.
 */
const FOLDER = join(import.meta.dirname, 'transcripts');
const CITATION = /^# \[[A-Z]{2}\d+\].*\n/gm;
const COMMAND_US = 600e6;

function fits(output: string, expected: string): boolean {
  const pattern = quoteRegex(`${expected}\n`)
    .replace(/^…\n/gm, '(?:[^\\n]*\\n)*')
    .replaceAll('…', '[^\\n]*');
  return new RegExp(`^${pattern}$`).test(`${output}\n`);
}

async function replay(title: string, steps: readonly string[]): Promise<void> {
  const scenario = /^scenario (\w+):/.exec(title)?.[1] as ClusterOptions['scenario'];
  const controlPlanes = Number(/^(\d) control planes:/.exec(title)?.[1] ?? 1);
  const driver = bootDriver(scenario ? { scenario } : { controlPlanes, nodes: 2 });
  const files = new Map<string, string>();
  const write = (name: string, text: string): void => void files.set(name, text);
  const shell = createShell(driver, {
    names: () => [...files.keys()],
    read: (name) => files.get(name),
    write,
  });
  let output = '';
  const add = (text: string): void => void (output += text);
  const io = { out: add, err: add, clear: () => add('[clear]\n') };
  for (const step of steps) {
    const [typed] = /^.*\n(?:>(?: .*)?\n)*/.exec(step)!;
    const expected = step.slice(typed.length).trimEnd();
    const input = typed.replace(/\n> ?/g, '\n');
    const code = await withTimeout(driver, COMMAND_US, io, (signal) =>
      shell.run(input, io, signal),
    );
    const actual = (code === 0 ? output : `${output}[exit ${code}]`).trimEnd();
    expect.soft(fits(actual, expected) ? expected : actual, typed.split('\n')[0]).toBe(expected);
    output = '';
  }
}

describe.each(readdirSync(FOLDER))('%s', (name) => {
  const sessions = readFileSync(join(FOLDER, name), 'utf8')
    .replace(CITATION, '')
    .split(/^## /m)
    .slice(1);
  it.each(sessions.map((s) => [s.split('\n')[0]!, s.split(/^\$ /m).slice(1)] as const))(
    '%s',
    (title, steps) => replay(title, steps),
  );
});
