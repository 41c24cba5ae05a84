import { describe, expect, it } from 'vitest';
import { installedFiles } from '../../bootstrap/files/installedFiles.ts';
import { keyPair } from '../../bootstrap/files/certificateFiles.ts';
import { DAY_US } from '../certificates/placeholders.ts';
import { controlPlaneMachine } from '../machines.ts';
import { loadKubeconfig } from './loadKubeconfig.ts';
import { reachServer } from './reachServer.ts';

const machine = controlPlaneMachine(0);
const FILES = installedFiles({ machine, role: 'first', version: 'v1.36.3', at: 0, pods: [] });
const PATH = '/etc/kubernetes/scheduler.conf';
const find = (host: string) =>
  [machine.name, machine.ip].includes(host) ? { ...machine, apiPort: 6443 } : undefined;

function use(from: string | RegExp, to: string, now = 0) {
  const others = new Map([['/other.crt', keyPair(0, '/CN=other', '/CN=other').crt]]);
  const config = loadKubeconfig(PATH, (path) =>
    path === PATH ? FILES[PATH]!.text.replace(from, to) : others.get(path),
  );
  return 'error' in config ? config : reachServer(config, 'cp-1', find, now);
}

describe('a kubeconfig on a machine', () => {
  it('names the server and the identity', () => {
    const user = { username: 'system:kube-scheduler', groups: [] };
    expect(use('', '')).toEqual({ machine: 'cp-1', user });
    expect(use('10.0.0.11', '10.0.0.10')).toEqual({ machine: undefined, user });
  });

  it.each([
    [':6443', ':6553', 5, 'dial tcp 10.0.0.11:6553: connect: connection refused'],
    ['10.0.0.11', 'master', 5, 'lookup master: no such host'],
    ['10.0.0.11', '127.0.0.1', 5, 'valid for 10.96.0.1, 10.0.0.11, 10.0.0.10, not 127.0.0.1'],
    [/authority-data: .*/, 'authority: /other.crt', 4, 'signed by unknown authority'],
    [/authority-data: .*/, 'authority: /no.crt', 4, 'unable to read certificate-authority /no.crt'],
    ['    server: ', '    server: a: ', 5, 'yaml: line 5: mapping values are not allowed'],
    ['current-context: s', 'current-context: x', 12, 'context was not found'],
  ])('reports %s changed to %s at its line', (from, to, line, error) => {
    expect(use(from, to)).toMatchObject({ line, error: expect.stringContaining(error) });
  });

  it('is refused when its certificate has expired', () => {
    expect(use('', '', 366 * DAY_US)).toMatchObject({ error: 'Unauthorized' });
  });
});
