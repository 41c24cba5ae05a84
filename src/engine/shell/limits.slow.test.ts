import { describe, expect, it } from 'vitest';
import { ShellTestHost } from '../../tooling/testing/ShellTestHost.ts';
import { MINUTE, SECOND } from '../sim/time.ts';
import { STANDARD_TOOL_NAMES } from './tools/standardTools.ts';

const bash = (script: string): ShellTestHost => new ShellTestHost(['bash', '-c', script]);

describe('the limits of the shell', () => {
  it.each([
    'while true; do :; done',
    'until [ -f /never ]; do true; done',
    'yes > /dev/null',
    'dd if=/dev/zero of=/dev/null',
    'sha256sum /dev/zero',
  ])('[SH4] keeps a core busy without any steps: %s', (script) => {
    const host = bash(script).advance(60 * MINUTE);
    expect(host.runs).toBe(1);
    expect(host.system.process(host.session)?.wait?.cores).toBe(1);
  });

  it('[SH5] slows an endless computation down, reports that, and keeps other jobs on time', () => {
    const host = bash('while :; do i=$((i+1)); done & sleep 600; date +%T').advance(11 * MINUTE);
    expect(host.stdout).toBe('00:10:00\n');
    expect(host.runs).toBeLessThan(250);
    expect(host.reported).toEqual(['the speed of a long computation']);
  });

  it('[SH5] does not slow down a loop that waits', () => {
    const host = bash('while sleep 0.01; do echo -n .; done').advance(20 * SECOND);
    expect(host.stdout).toHaveLength(2000);
  });

  it('[SH5] paces a loop of very short waits after 200 iterations', () => {
    expect(bash('while sleep 0; do echo -n .; done').advance(2.2 * SECOND).stdout).toHaveLength(
      400,
    );
  });

  it.each([
    ['s=x; while :; do s=$s$s; done', '8 MiB'],
    ['x=$(yes)', '8 MiB'],
    ['yes > f', '8 MiB'],
    ['printf %999999999s x', '8 MiB'],
    ['echo x | sed ":a;h;G;ba"', '8 MiB'],
    ['echo x | sed ":a;ba"', 'takes this long'],
    ['echo {1..999999999}', '100000 items'],
    ['echo {1..999}{1..999}', '100000 items'],
    ['f() { f; }; f', 'recursion'],
    ['f() { (f); }; f', "can't fork"],
    ['a=a; echo $((a))', 'recursion level'],
    [`${'( '.repeat(200)}:${' )'.repeat(200)}`, 'nested'],
    ['ln -s a a; cat a', 'Too many levels'],
    ['sort /dev/zero', 'reading all'],
  ])('[SH6] ends with a message: %s', (script, message) => {
    const host = bash(script).advance();
    expect(host.stderr).toContain(message);
    expect(host.exitCode).toBeGreaterThan(0);
  });

  it('[SH6] matches patterns that would backtrack without end', () => {
    const host = bash(`s=${'a'.repeat(200)}; grep -cE '(a*)*b' <<< $s; [[ $s == *a*a*a*a*a*a*b ]]`);
    expect(host.advance()).toMatchObject({ stdout: '0\n', stderr: '', exitCode: 1 });
  });

  it('[SH7] fails at an unknown option in every tool that takes options', () => {
    const accepting = STANDARD_TOOL_NAMES.filter((name) => {
      const host = new ShellTestHost([name, '--no-such-option']).advance(0);
      return !(host.exitCode && host.stderr.includes('no-such-option'));
    });
    expect(accepting).toEqual(['[', 'echo', 'expr', 'false', 'printf', 'test', 'true', 'yes']);
  });
});
