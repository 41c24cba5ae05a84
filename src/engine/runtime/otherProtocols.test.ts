import { expect, test } from 'vitest';
import { networked, post } from '../../tooling/testing/networkWorld.ts';
import type { ExecResult } from '../api/Request.ts';
import { SECOND } from '../sim/time.ts';

const CORE = '/api/v1/namespaces/default';

test('[KU47] a server that speaks another protocol gives no page', () => {
  const c = networked(1);
  const pod = (name: string, image: string, more: object = {}): void =>
    post(c, `${CORE}/pods`, {
      metadata: { name },
      spec: { containers: [{ name, image, ...more }] },
    });
  pod('pg', 'postgres:16', { env: [{ name: 'POSTGRES_PASSWORD', value: 'a' }] });
  pod('my', 'mysql:9', { env: [{ name: 'MYSQL_ROOT_PASSWORD', value: 'a' }] });
  pod('shell', 'nicolaka/netshoot', { command: ['sleep', '1d'] });
  c.sim.runUntil(c.sim.now + 30 * SECOND);
  const ask = (name: string, port: number): ExecResult => {
    const found = c.kubectl.ask({ method: 'GET', path: `${CORE}/pods/${name}` }).response;
    const { podIP } = (found.body as { status: { podIP: string } }).status;
    const headers = { upgrade: 'websocket' };
    const query = { command: ['curl', `${podIP}:${port}`] };
    const path = `${CORE}/pods/shell/exec`;
    return c.kubectl.ask({ method: 'POST', path, query, headers }).response.body as ExecResult;
  };
  expect(ask('pg', 5432)).toEqual({
    stdout: '',
    stderr: 'curl: (52) Empty reply from server\n',
    exitCode: 52,
  });
  expect(ask('my', 3306)).toEqual({
    stdout: '',
    stderr: 'curl: (1) Received HTTP/0.9 when not allowed\n',
    exitCode: 1,
  });
  expect(c.sim.faults).toEqual([]);
});
