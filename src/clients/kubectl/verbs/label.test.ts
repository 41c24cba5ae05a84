import { describe, expect, it } from 'vitest';
import { SimulatedServer } from '../../../tooling/testing/golden/SimulatedServer.ts';
import { kubectl } from '../kubectl.ts';

/** Labels a ConfigMap that has `tier=web`; returns the exit code, the output and its labels then. */
async function label(...args: readonly string[]) {
  const metadata = { name: 'a', namespace: 'default', uid: 'a', labels: { tier: 'web' } };
  const transport = new SimulatedServer([{ apiVersion: 'v1', kind: 'ConfigMap', metadata }], 0);
  const run = async (...rest: readonly string[]) => {
    let text = '';
    const code = await kubectl(['label', 'configmap', 'a', ...rest], {
      transport,
      out: (t) => void (text += t),
      err: (t) => void (text += t),
      stdin: '',
      signal: new AbortController().signal,
      config: { context: '', cluster: '', user: '', server: '', namespace: 'default' },
    });
    return { code, text };
  };
  return { ...(await run(...args)), labels: (await run('--list')).text };
}

describe('kubectl label', () => {
  it('changes nothing when one label has another value already', async () => {
    expect(await label('tier=db', 'new=1')).toEqual({
      code: 1,
      text: "error: 'tier' already has a value (web), and --overwrite is false\n",
      labels: 'tier=web\n',
    });
  });

  it('replaces the value with --overwrite', async () => {
    expect(await label('tier=db', '--overwrite')).toEqual({
      code: 0,
      text: 'configmap/a labeled\n',
      labels: 'tier=db\n',
    });
  });

  it('accepts the same value without --overwrite', async () => {
    expect(await label('tier=web')).toMatchObject({ code: 0, text: 'configmap/a not labeled\n' });
  });
});
