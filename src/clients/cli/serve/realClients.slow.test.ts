import { execFile, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { resolve } from 'node:path';
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { buildKubectl } from '../../../tooling/testing/buildKubectl.ts';
import { skipUnless } from '../../../tooling/testing/skipUnless.ts';
import { TestServer } from '../../../tooling/testing/TestServer.ts';
import session from './kubectlSession.txt?raw';

// These tests run the programs that are on the PATH, and are skipped for the others.
// A missing kubectl is built where Go is installed. `.ci/fetch-helm` gets Helm.

const TEMPLATES = `${import.meta.dirname}/../../../course/scenarios/templates`;
const BUILT = resolve(import.meta.dirname, '../../../../.cache/kubectl');
const FETCHED = resolve(BUILT, '../helm');
const PATH = `${FETCHED}:${process.env['PATH']}:${BUILT}`;
const CHARTS = resolve(import.meta.dirname, '../../../../e2e/recordings/charts');
const DEPLOYMENTS = '/apis/apps/v1/namespaces/default/deployments';
const SESSION_MS = 600_000;

function isInstalled(program: string): boolean {
  return spawnSync('sh', ['-c', `command -v ${program}`], { env: { PATH } }).status === 0;
}

if (!isInstalled('kubectl') && isInstalled('go')) {
  process.stdout.write(`kubectl: building it with Go in ${BUILT}\n`);
  process.stdout.write(`kubectl: ${buildKubectl(BUILT) ?? 'built'}\n`);
}

/** Returns the options of tests that run these programs in bash. */
function needs(...programs: readonly string[]) {
  if (process.platform === 'win32') return skipUnless(false, 'real clients are not run on Windows');
  const missing = programs.filter((program) => !isInstalled(program));
  return skipUnless(missing.length === 0, `not installed: ${missing.join(', ')}`);
}

function kubectlMinor(): number {
  const options = { env: { PATH }, encoding: 'utf8' } as const;
  const { stdout } = spawnSync('kubectl', ['version', '--client'], options);
  return Number(/v1\.(\d+)/.exec(stdout)?.[1]);
}

/** Keeps the programs away from the user's own configuration. */
function environment({ home, served }: TestServer): NodeJS.ProcessEnv {
  return {
    PATH,
    TEMPLATES,
    CHARTS,
    HOME: home,
    KUBECONFIG: served.kubeconfig,
  };
}

function shell(server: TestServer, command: string): Promise<{ failed: boolean; output: string }> {
  const script = `exec 2>&1; k() { kubectl --kubeconfig "$KUBECONFIG" "$@"; }; ${command}`;
  // These programs end at once, and Go's collector would take a third of their time.
  const env = { ...environment(server), GOGC: 'off', GOMAXPROCS: '1' };
  const options = { env, cwd: server.home, timeout: 100_000 };
  return new Promise((done) => {
    execFile('bash', ['-c', script], options, (error, output) =>
      done({ failed: error !== null, output }),
    );
  });
}

/** Starts a program for the rest of the test and returns its standard output. */
function start(server: TestServer, line: string, env: NodeJS.ProcessEnv = {}) {
  const [program = '', ...args] = line.split(' ');
  const child = spawn(program, [...args, `--kubeconfig=${server.served.kubeconfig}`], {
    env: { ...environment(server), ...env },
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  onTestFinished(() => void child.kill());
  return child.stdout;
}

describe('kubectl', needs('kubectl'), () => {
  let server: TestServer;

  beforeAll(async () => {
    server = await TestServer.start({ nodes: 2 });
    return () => server.stop();
  }, SESSION_MS);

  it('runs a long session', { timeout: SESSION_MS }, async () => {
    const lines = [...session.matchAll(/^(! )?(\w.*) => (.*)$/gm)];
    expect(lines.length).toBeGreaterThan(150);
    for (const [, fails, command = '', pattern = ''] of lines) {
      const expected = {
        failed: fails !== undefined,
        output: expect.stringMatching(new RegExp(pattern, 'm')),
      };
      expect.soft(await shell(server, command), command).toEqual(expected);
    }
  });

  const needsNewer = skipUnless(
    !isInstalled('kubectl') || kubectlMinor() >= 34,
    'kubectl before 1.34 adds `creationTimestamp: null` to the revision that it compares',
  );

  it('does not roll a DaemonSet back to its current revision', needsNewer, async () => {
    const command = 'k rollout undo -n kube-system daemonset/kube-proxy --to-revision=1';
    expect(await shell(server, command)).toEqual({
      failed: false,
      output: expect.stringContaining('skipped rollback'),
    });
  });

  it.each(['true', 'false'])('forwards a port; through a WebSocket: %s', async (tunnel) => {
    await shell(
      server,
      `k run web-${tunnel} --image=nginx && k wait --for=condition=Ready pod/web-${tunnel}`,
    );
    const output = start(server, `kubectl port-forward web-${tunnel} :80 --address=127.0.0.1`, {
      KUBECTL_PORT_FORWARD_WEBSOCKETS: tunnel,
    });
    const [address] = /127.0.0.1:\d+/.exec(String(await once(output, 'data')))!;
    const [page, missing] = await Promise.all([
      fetch(`http://${address}/`),
      fetch(`http://${address}/none`),
    ]);
    expect(await page.text()).toContain('Welcome to nginx');
    expect(missing.status).toBe(404);
  });
});

describe('Helm installs, upgrades, rolls back and uninstalls', needs('helm'), () => {
  let server: TestServer;

  beforeAll(async () => {
    server = await TestServer.start();
    return () => server.stop();
  }, SESSION_MS);

  /** Runs Helm in a namespace, and returns its output. */
  async function helm(namespace: string, command: string): Promise<string> {
    const line = `helm ${command} -n ${namespace} --kubeconfig "$KUBECONFIG"`;
    const { failed, output } = await shell(server, line);
    expect(failed, output).toBe(false);
    return output;
  }

  async function items(namespace: string, group: string, resource: string): Promise<unknown[]> {
    const path = `/${group}/namespaces/${namespace}/${resource}`;
    return (await server.send<{ items: unknown[] }>(path)).json.items;
  }

  /** Runs a command that leaves one Deployment with that many ready replicas, or none. */
  async function change(namespace: string, command: string, replicas?: number): Promise<string> {
    const output = await helm(namespace, `${command} --wait`);
    // Helm 3 returns while a Deployment is still within its `maxUnavailable`.
    const path = `/apis/apps/v1/namespaces/${namespace}/deployments`;
    if (replicas) await server.until(path, new RegExp(`"readyReplicas":${replicas}`));
    expect(await items(namespace, 'apis/apps/v1', 'deployments')).toMatchObject(
      replicas ? [{ spec: { replicas } }] : [],
    );
    return output;
  }

  it('the chart of `helm create`', async () => {
    await helm('web', 'create web');
    await change('web', 'install a ./web --create-namespace', 1);
    await change('web', 'upgrade a ./web --set replicaCount=2', 2);
    await change('web', 'rollback a 1', 1);
    await change('web', 'uninstall a');
  });

  it('a chart with a subchart, a hook, a test, lookup and Capabilities', async () => {
    const notes = await change('shop', 'install a "$CHARTS/shop" --create-namespace', 1);
    expect(notes).toContain('The shop is at http://a-shop.shop.svc');
    expect(await items('shop', 'apis/apps/v1', 'statefulsets')).toMatchObject([
      { metadata: { labels: { team: 'sales' } }, status: { readyReplicas: 1 } },
    ]);
    expect(await items('shop', 'apis/policy/v1', 'poddisruptionbudgets')).toMatchObject([
      { spec: { unhealthyPodEvictionPolicy: 'AlwaysAllow' } },
    ]);
    expect(await helm('shop', 'test a --logs')).toContain('Hello from a');

    await change(
      'shop',
      'upgrade a "$CHARTS/shop" --set replicas=2,greeting=Hi,cache.enabled=false',
      2,
    );
    expect(await items('shop', 'apis/apps/v1', 'replicasets')).toHaveLength(2);
    expect(await items('shop', 'apis/apps/v1', 'statefulsets')).toEqual([]);
    const jobs = await items('shop', 'apis/batch/v1', 'jobs');
    expect(jobs).toMatchObject([{ status: { succeeded: 1 } }]);
    expect(JSON.stringify(jobs)).toContain('migrated to revision 2');

    await change('shop', 'rollback a 1', 1);
    expect(await items('shop', 'apis/apps/v1', 'statefulsets')).toHaveLength(1);
    await change('shop', 'uninstall a');
  });

  it('a chart with a CRD, RBAC, a webhook and hooks that are deleted', async () => {
    const backups = () => items('ops', 'apis/example.com/v1', 'backups');
    const role = '/apis/rbac.authorization.k8s.io/v1/clusterroles/a-operator';
    await change('ops', 'install a "$CHARTS/operator" --create-namespace', 1);
    expect((await server.send(role)).code).toBe(200);
    expect(await items('ops', 'apis/batch/v1', 'jobs')).toEqual([]);
    await change('ops', 'upgrade a "$CHARTS/operator" --set replicas=2,schedule=weekly', 2);
    expect(await backups()).toMatchObject([{ spec: { schedule: 'weekly' } }]);
    await change('ops', 'rollback a 1', 1);
    await change('ops', 'uninstall a');
    expect((await server.send(role)).code).toBe(404);
    expect(await backups()).toMatchObject([{ spec: { schedule: 'daily', keep: 7 } }]);
  });
});

const COMPONENTS = ['kube-scheduler', 'kube-controller-manager'];

it('a real scheduler and controller manager run a Deployment', needs(...COMPONENTS), async () => {
  const server = await TestServer.start({ without: COMPONENTS, speed: 1 });
  onTestFinished(() => server.stop());
  const template = '{metadata: {labels: {a: b}}, spec: {containers: [{name: a, image: nginx}]}}';
  await server.post(
    DEPLOYMENTS,
    `{metadata: {name: web}, spec: {replicas: 2, selector: {matchLabels: {a: b}}, template: ${template}}}`,
  );
  start(server, 'kube-scheduler --secure-port=0');
  start(
    server,
    `kube-controller-manager --secure-port=0 --flex-volume-plugin-dir=${server.home}/flex`,
  );
  await server.until(DEPLOYMENTS, /"availableReplicas":2/);
  expect(String((await server.send('/metrics')).bytes)).toContain(
    'resource="replicasets",verb="POST"',
  );
});
