import { describe, expect, it } from 'vitest';
import type { CheckContext } from './checks.ts';
import { evaluate } from './checks.ts';
import type { Check } from './Lesson.ts';

const COMMANDS = ['curl http://web/a', 'stop worker-1', 'curl http://web/b', 'curl http://db'];

function context(commandsBefore: number): CheckContext {
  const commands = COMMANDS.map((text, at) => ({ at, text }));
  return {
    order: () => Promise.reject(new Error('these checks read only the scene')),
    scene: { now: commands.length, objects: [], components: [], off: [], commands },
    vars: {},
    commandsBefore,
    signal: new AbortController().signal,
  };
}

function sent(pattern: string, commandsBefore: number) {
  return evaluate({ sent: pattern }, context(commandsBefore));
}

describe('the check `sent`', () => {
  it('counts only the commands since the task began', async () => {
    expect(await sent('^stop', 1)).toEqual({ passed: true, value: 'stop worker-1' });
    expect(await sent('^stop', 2)).toMatchObject({ passed: false, value: '' });
  });

  it('has the last matching command as its value', async () => {
    expect(await sent('//web', 0)).toEqual({ passed: true, value: 'curl http://web/b' });
  });
});

describe('a comparison', () => {
  async function passes(value: string, fields: Check): Promise<boolean> {
    return (await evaluate({ cel: `'${value}'`, ...fields }, context(0))).passed;
  }

  it.each([
    ['0.5Gi', { atLeast: '512Mi', atMost: '512Mi' }, true],
    ['536870913', { atMost: '512Mi' }, false],
    ['500', { atMost: '500m' }, false],
    ['10', { atLeast: '9' }, true],
    ['', { atMost: '1' }, false],
    ['none', { atMost: '1' }, false],
    ['10%', { percent: { of: 4, round: 'down' }, equals: '0' }, true],
    ['10%', { percent: { of: 4, round: 'up' }, equals: '0' }, false],
    ['1', { percent: { of: 4, round: 'up' }, equals: '1' }, true],
  ] as const)('of %j with %j is %s', async (value, fields, expected) => {
    expect(await passes(value, fields)).toBe(expected);
  });
});
