import { describe, expect, it } from 'vitest';
import { SimulatedServer, timeOf } from '../../../tooling/testing/golden/SimulatedServer.ts';
import { splitLine } from './splitLine.ts';
import { kubectl } from '../kubectl.ts';

const server = new SimulatedServer([], timeOf('2026-02-03T04:05:06Z'));

async function said(line: string): Promise<string> {
  let text = '';
  const add = (t: string): void => void (text += t);
  const names = { context: 'kubarium', cluster: 'kubarium', user: 'kubernetes-admin' };
  const config = { ...names, server: 'https://10.0.0.10:6443', namespace: 'default' };
  const { signal } = new AbortController();
  const readFile = (name: string): string | undefined => (name === 'web.yaml' ? 'a' : undefined);
  const env = { transport: server, out: add, err: add, stdin: '', signal, config, readFile };
  const code = await kubectl(splitLine(line), env);
  return `${text}${code}`;
}

/** Output of kubectl 1.36.3, except for what is not modelled. */
const SAYS: readonly (readonly [string, string])[] = [
  [
    'get pods --context=nope',
    'Error in configuration: context was not found for specified context: nope\n1',
  ],
  ['create ns a --context nope', 'error: context "nope" does not exist\n1'],
  ['--context=nope api-resources', 'error: context "nope" does not exist\n1'],
  ['get pods --cluster=nope', 'error: cluster "nope" does not exist\n1'],
  [
    'create rolebinding a --role=b --user=alice --dry-run=client -o name',
    'rolebinding.rbac.authorization.k8s.io/a\n0',
  ],
  ['get pods --user=nope', 'error: auth info "nope" does not exist\n1'],
  ['get pods --kubeconfig=/nope', 'error: stat /nope: no such file or directory\n1'],
  [
    'get pods --kubeconfig=web.yaml',
    expect.stringContaining('error loading config file "web.yaml"'),
  ],
  [
    'get pods --server=https://10.9.9.9:6443',
    'Unable to connect to the server: dial tcp 10.9.9.9:6443: i/o timeout\n1',
  ],
  ['config current-context --context=nope', 'kubarium\n0'],
  ['get pods --context=kubarium', 'No resources found in default namespace.\n0'],
];

describe('[KC16] flags that choose a cluster', () => {
  it.each(SAYS)('kubectl %s', async (line, answer) => {
    expect(await said(line)).toEqual(answer);
  });
});
