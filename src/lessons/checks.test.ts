import { describe, expect, it } from 'vitest';
import { evaluate } from './checks.ts';

const COMMANDS = ['curl http://web/a', 'stop worker-1', 'curl http://web/b', 'curl http://db'];

function sent(pattern: string, commandsBefore: number) {
  const commands = COMMANDS.map((text, at) => ({ at, text }));
  return evaluate(
    { sent: pattern },
    {
      order: () => Promise.reject(new Error('`sent` reads only the scene')),
      scene: { now: commands.length, objects: [], components: [], off: [], commands },
      vars: {},
      commandsBefore,
      signal: new AbortController().signal,
    },
  );
}

describe('the check `sent`', () => {
  it('counts only the commands since the task began', async () => {
    expect(await sent('^stop', 1)).toEqual({ passed: true, value: 'stop worker-1' });
    expect(await sent('^stop', 2)).toEqual({ passed: false, value: '' });
  });

  it('has the last matching command as its value', async () => {
    expect(await sent('//web', 0)).toEqual({ passed: true, value: 'curl http://web/b' });
  });
});
