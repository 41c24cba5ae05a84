import { describe, expect, it } from 'vitest';
import type { KubeObject } from '../../engine/api/meta/ObjectMeta.ts';
import { SimulatedServer, timeOf } from '../../tooling/testing/golden/SimulatedServer.ts';
import { splitLine } from './cli/splitLine.ts';
import { kubectl } from './kubectl.ts';

const OBJECTS = [
  { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'default' } },
  {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: {
      name: 'settings',
      namespace: 'default',
      annotations: {
        'kubectl.kubernetes.io/last-applied-configuration': '{"kind":"ConfigMap","data":{}}\n',
      },
    },
    data: { 'log.level': 'debug' },
  },
  {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'web', namespace: 'default' },
    spec: {
      selector: { matchLabels: { app: 'web' } },
      template: {
        metadata: { labels: { app: 'web' } },
        spec: { containers: [{ name: 'web', image: 'nginx' }] },
      },
    },
  },
] as unknown as readonly KubeObject[];

const server = new SimulatedServer(OBJECTS, timeOf('2026-02-03T04:05:06Z'));

/** Returns a command's whole output, and its exit code unless it is 0. */
async function said(line: string): Promise<string> {
  let text = '';
  const add = (t: string): void => void (text += t);
  const config = { context: 'a', cluster: 'b', user: 'c', server: '', namespace: 'default' };
  const signal = new AbortController().signal;
  const env = { transport: server, out: add, err: add, stdin: '', signal, config };
  const code = await kubectl(splitLine(line), env);
  return code === 0 ? text : `${text}exit ${code}`;
}

/** Output of kubectl 1.36.3 for these commands. */
const SAYS: readonly (readonly [string, string])[] = [
  ['get cm settings --template={{.metadata.name}}', 'settings'],
  ['get deploy web --server-print=false --no-headers', 'web   <unknown>\n'],
  ['get pods.v1', 'error: the server doesn\'t have a resource type "pods"\nexit 1'],
  ['annotate cm settings a=b --dry-run=client -o jsonpath={.metadata.annotations.a}', 'b'],
  ['label cm settings a=b --dry-run=client -o jsonpath={.metadata.labels}', '{"a":"b"}'],
  ['apply view-last-applied cm settings', 'data: {}\nkind: ConfigMap\n'],
  ['config get-clusters', 'NAME\nb\n'],
  ['config get-users', 'NAME\nc\n'],
  ['expose cm settings --port=80', 'error: cannot expose a ConfigMap\nexit 1'],
  ['run x --image=a --env=A --dry-run=client', 'error: invalid env: A\nexit 1'],
  ['run x --image=a --labels=a --dry-run=client', 'error: unexpected label spec: a\nexit 1'],
  [
    'create svc clusterip a --tcp=99999',
    'error: strconv.ParseUint: parsing "99999": value out of range\nexit 1',
  ],
  [
    'exec a ls',
    "error: exec [POD] [COMMAND] is not supported anymore. Use exec [POD] -- [COMMAND] instead\nSee 'kubectl exec -h' for help and examples\nexit 1",
  ],
  [
    'logs a -l app=web',
    "error: only a selector (-l) or a POD name is allowed\nSee 'kubectl logs -h' for help and examples\nexit 1",
  ],
  [
    'set env deploy/web --from=cm/settings --prefix=X_ --dry-run=client -o jsonpath={..env}',
    'Warning: key log.level transferred to LOG_LEVEL\n[{"name":"X_LOG_LEVEL","valueFrom":{"configMapKeyRef":{"key":"log.level","name":"settings"}}}]',
  ],
];

describe('kubectl', () => {
  it.each(SAYS)('%s', async (line, text) => {
    expect(await said(line)).toBe(text);
  });

  it('refuses names beside types', async () => {
    expect(await said('get deploy/web pod')).toContain(
      'error: there is no need to specify a resource',
    );
  });

  it('run takes what --overrides says, and prints JSON in the order of the struct', async () => {
    const overrides = `'{"spec":{"nodeName":"n"}}'`;
    const text = await said(`run x --image=a --overrides=${overrides} --dry-run=client -o json`);
    expect(text.replace(/\s/g, '')).toContain(
      '{"kind":"Pod","apiVersion":"v1","metadata":{"name":"x","labels":{"run":"x"}},"spec":{"containers":[{"name":"x","image":"a","resources":{}}],"restartPolicy":"Always","dnsPolicy":"ClusterFirst","nodeName":"n"}',
    );
  });

  it('--dry-run without a value is the client, with a warning', async () => {
    expect(await said('create ns a --dry-run')).toMatch(
      /^W0203 04:05:\d\d\.\d{6} +1 helpers.go:719\] --dry-run is deprecated and can be replaced with --dry-run=client.\nnamespace\/a created \(dry run\)\n$/,
    );
  });
});
