import { execFile, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { buildKubectl } from '../../testing/buildKubectl.ts';
import { TestServer } from '../../testing/TestServer.ts';
import session from './kubectlSession.txt?raw';

// These tests run the programs that are on the PATH, and are skipped for the others.
// A missing kubectl is built where Go is installed. `.ci/fetch-helm` gets Helm and the charts.

const TEMPLATES = `${import.meta.dirname}/../../scenarios/templates`;
const BUILT = resolve(import.meta.dirname, '../../../.cache/kubectl');
const FETCHED = resolve(BUILT, '../helm');
const PATH = `${FETCHED}:${process.env['PATH']}:${BUILT}`;
const CHARTS = resolve(process.env['KUBARIUM_CHARTS'] || FETCHED);
const DEPLOYMENTS = '/apis/apps/v1/namespaces/default/deployments';
const SESSION_MS = 600_000;

function isInstalled(program: string): boolean {
  return spawnSync('sh', ['-c', `command -v ${program}`], { env: { PATH } }).status === 0;
}

if (!isInstalled('kubectl') && isInstalled('go')) {
  process.stdout.write(`kubectl: building it with Go in ${BUILT}\n`);
  process.stdout.write(`kubectl: ${buildKubectl(BUILT) ?? 'built'}\n`);
}

/** Prints and returns whether a program or chart is there. */
function has(name: string, found = isInstalled(name)): boolean {
  process.stdout.write(
    `${name}: ${found ? 'found, its tests run' : 'not found, its tests are skipped'}\n`,
  );
  return found;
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
  const options = { env: environment(server), cwd: server.home, timeout: 100_000 };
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

describe.runIf(has('kubectl'))('kubectl', () => {
  let server: TestServer;

  beforeAll(async () => {
    server = await TestServer.start({ nodes: 2 });
    return () => server.stop();
  }, SESSION_MS);

  it('runs a long session', { timeout: SESSION_MS }, async () => {
    const minor = /v1\.(\d+)/.exec((await shell(server, 'k version --client')).output)![1];
    const lines = [...session.matchAll(/^(?:\[1\.(\d+)\] )?(! )?(\w.*) => (.*)$/gm)];
    expect(lines.length).toBeGreaterThan(150);
    for (const [, oldest = 0, fails, command = '', pattern = ''] of lines) {
      if (Number(minor) < Number(oldest)) continue;
      const expected = {
        failed: fails !== undefined,
        output: expect.stringMatching(new RegExp(pattern, 'm')),
      };
      expect.soft(await shell(server, command), command).toEqual(expected);
    }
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

describe.runIf(has('helm'))('Helm installs, upgrades, rolls back and uninstalls', () => {
  let server: TestServer;

  beforeAll(async () => {
    server = await TestServer.start();
    return () => server.stop();
  }, SESSION_MS);

  async function release(name: string, folder: string, replicas: string): Promise<void> {
    const path = `/apis/apps/v1/namespaces/${name}/deployments`;
    for (const [command, ready] of [
      [`install a "${folder}/${name}" --create-namespace`, [1]],
      [`upgrade a "${folder}/${name}" --set ${replicas}=2`, [2]],
      ['rollback a 1', [1]],
      ['uninstall a', []],
    ] as const) {
      const { failed, output } = await shell(
        server,
        `helm ${command} -n ${name} --wait --kubeconfig "$KUBECONFIG"`,
      );
      expect(failed, output).toBe(false);
      // Helm 3 returns while a Deployment is still within its `maxUnavailable`.
      for (const n of ready) await server.until(path, new RegExp(`"readyReplicas":${n}`));
      expect((await server.send(path)).json).toMatchObject({
        items: ready.map((n) => ({ spec: { replicas: n } })),
      });
    }
  }

  it('the chart of `helm create`', async () => {
    await shell(server, 'helm create web');
    await release('web', '.', 'replicaCount');
  });

  for (const [name, replicas] of [
    ['ingress-nginx', 'controller.replicaCount'],
    ['metrics-server', 'replicas'],
    ['podinfo', 'replicaCount'],
  ] as const) {
    const folder = `${CHARTS}/${name}`;
    it.runIf(has(folder, existsSync(folder)))(`the chart ${name}`, () =>
      release(name, '$CHARTS', replicas),
    );
  }
});

const COMPONENTS = ['kube-scheduler', 'kube-controller-manager'];

it.runIf(COMPONENTS.every((name) => has(name)))(
  'a real scheduler and controller manager run a Deployment',
  async () => {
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
  },
);
