import { describe, expect, it } from 'vitest';
import type { CheckContext, Inventory } from './checks.ts';
import { evaluate } from './checks.ts';
import type { Check } from './Lesson.ts';

const COMMANDS = ['curl http://web/a', 'stop worker-1', 'curl http://web/b', 'curl http://db'];

function context(commandsBefore: number): CheckContext {
  const commands = COMMANDS.map((text, at) => ({ at, text, isChange: true }));
  return {
    order: () => Promise.reject(new Error('these checks read only the scene')),
    scene: {
      now: commands.length,
      objects: [],
      components: [],
      off: [],
      load: undefined,
      commands,
    },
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

describe('the check `load`', () => {
  const QUIET = {
    address: 'shop.example/',
    startedAt: 0,
    isFull: true,
    calls: 50,
    failed: 0,
    failedAt: 0,
  };

  function read(load: Inventory['load'], fields: Check = {}) {
    const base = context(0);
    const scene = { ...base.scene, now: 20e6, load };
    return evaluate({ load: 'http://Shop.example:80', ...fields }, { ...base, scene });
  }

  it('passes when no recent request has failed', async () => {
    expect(await read(QUIET)).toEqual({ passed: true, value: '0' });
  });

  it.each([
    [undefined, 'noLoad', { address: 'shop.example/' }],
    [{ ...QUIET, address: 'shop.example/other' }, 'noLoad', { address: 'shop.example/' }],
    [{ ...QUIET, isFull: false, startedAt: 16e6 }, 'youngLoad', { seconds: 4 }],
  ])('passes in neither sense with the load %j', async (load, code, values) => {
    for (const fails of [false, true])
      expect(await read(load, { fails })).toEqual({ passed: false, finding: { code, values } });
  });

  it('reports the share of errors, and after a pause the time since the last', async () => {
    const failing = { ...QUIET, failed: 5, failedAt: 19e6 };
    expect((await read(failing)).finding).toEqual({ code: 'loadErrors', values: { percent: 10 } });
    expect(await read(failing, { fails: true })).toEqual({ passed: true, value: '10' });
    expect((await read({ ...failing, failedAt: 14e6 })).finding).toEqual({
      code: 'pastErrors',
      values: { seconds: 6 },
    });
  });
});
