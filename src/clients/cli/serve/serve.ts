import { createReadStream } from 'node:fs';
import { homedir } from 'node:os';
import { join, resolve } from 'node:path';
import { clusterConfig } from '../../library/clusterConfig.ts';
import { printable } from '../../../protocol/printable.ts';
import { addonsFlag } from '../addonsFlag.ts';
import { CLUSTER_FLAGS, clusterOptions } from '../clusterFlags.ts';
import { readManifests, skippedLines } from '../run/readManifests.ts';
import { integerFlag, parseFlags, UsageError } from '../Subcommand.ts';
import { userText } from '../userText.ts';
import { parseTokenFile } from './auth/Authenticator.ts';
import { OPTIONAL } from './cluster/openRun.ts';
import type { ServeOptions } from './startServer.ts';
import { startServer, USUAL_API_PORT } from './startServer.ts';
import { equalJson } from '../../../engine/go/json/jsonValue.ts';

/** The text of `--help`. */
export const USAGE = `Usage: kubarium serve [--nodes N] [--port P] [--data FILE] [--manifests DIR] [FLAGS]

Serves a simulated cluster over the Kubernetes API on loopback, for kubectl, Helm and client
libraries, and a page that shows it live. Keys and kubeconfig go to $KUBARIUM_HOME or ~/.kubarium.

  --nodes N               Workers with 4 CPUs and 8Gi each, up to 1000 (default: 3)
  --nodes LIST            Or describe each worker: 'name=small,cpu=2;name=big,cpu=8,label=disk=ssd'
  --control-planes N      Control-plane nodes, 1 to 7 (default: 1)
  --scenario NAME         In place of these: mixed, playground, or spare, bare or old for kubeadm
  --seed N                Seed of all random choices (default: 1)
  --speed X               Cluster seconds per second, 0.1 to 1000 (default: 1)
  --port P                Port of the API; the page takes the next (default: ${USUAL_API_PORT}; 0: any)
  --outside-port P        Open an HTTP proxy into the cluster's network on this port (0: any)
  --data FILE             Keep the cluster in this file and continue from it
  --addons NAMES          Install first, as minikube does: gateway,ingress,metrics-server
  --manifests DIR         Apply a folder or a file at the start
  -R, --recursive         Also apply the subfolders of that folder
  --without LIST          Leave out scheduler, controller-manager or both
  --token-auth-file FILE  Further users, as lines of token,user,uid,"group1,group2"`;

const TEXT = { type: 'string' } as const;

const log = (line: string): void => void process.stderr.write(`${printable(line)}\n`);

async function parseOptions(args: readonly string[]): Promise<ServeOptions> {
  const { values } = parseFlags({
    args: [...args],
    options: {
      ...CLUSTER_FLAGS,
      speed: TEXT,
      port: TEXT,
      'outside-port': TEXT,
      data: TEXT,
      addons: { ...TEXT, multiple: true },
      manifests: { ...TEXT, multiple: true },
      recursive: { type: 'boolean', short: 'R' },
      without: { ...TEXT, multiple: true },
      'token-auth-file': TEXT,
    },
  });
  const speed = Number(values.speed ?? 1);
  if (!(speed >= 0.1 && speed <= 1000))
    throw new UsageError(`--speed must be a number from 0.1 to 1000, not "${values.speed}"`);
  const without = values.without?.flatMap((list) => list.split(',')) ?? [];
  const unknown = without.find((name) => !OPTIONAL.includes(`kube-${name}`));
  if (unknown !== undefined)
    throw new UsageError(`--without takes scheduler and controller-manager, not "${unknown}"`);
  const tokenFile = values['token-auth-file'];
  const { files, skipped } = await readManifests(values.manifests ?? [], values.recursive);
  for (const line of skippedLines(skipped)) log(line);
  return {
    ...clusterOptions(values),
    speed,
    port: integerFlag('--port', values.port, 0, 65_500),
    outsidePort: integerFlag('--outside-port', values['outside-port'], 0, 65_535),
    data: values.data,
    without: without.map((name) => `kube-${name}`),
    addons: addonsFlag(values.addons),
    manifests: files,
    tokens:
      tokenFile === undefined
        ? []
        : parseTokenFile(tokenFile, await userText(tokenFile, createReadStream(tokenFile))),
    home: resolve(process.env['KUBARIUM_HOME'] || join(homedir(), '.kubarium')),
    log,
  };
}

function exportLine(path: string): string {
  if (process.platform === 'win32') return `$env:KUBECONFIG = '${path.replaceAll("'", "''")}'`;
  return `export KUBECONFIG=${/^[\w./-]+$/.test(path) ? path : `'${path.replaceAll("'", "'\\''")}'`}`;
}

/** Serves a cluster until SIGINT or SIGTERM. */
export async function main(args: readonly string[]): Promise<number> {
  const options = await parseOptions(args);
  const { live, apiUrl, pageUrl, outsideUrl, kubeconfig, close } = await startServer(options);
  const { seed, workers, controlPlanes } = live.run.cluster.config;
  const actual = [seed, workers, controlPlanes.length];
  const { nodes } = options;
  const asked = nodes === undefined ? undefined : clusterConfig({ nodes }, 1).workers;
  if (
    [options.seed, asked, options.controlPlanes].some(
      (n, i) => n !== undefined && !equalJson(n, actual[i]),
    )
  ) {
    options.log(
      `${options.data} has a cluster already: --seed, --nodes and --control-planes are ignored.`,
    );
  }
  const { prepared, version } = live.run.cluster.config;
  const wanted = options.scenario && clusterConfig({ scenario: options.scenario });
  if (
    wanted &&
    (wanted.version !== version ||
      wanted.prepared?.length !== prepared?.length ||
      !equalJson(wanted.workers, workers))
  )
    options.log(`${options.data} has a cluster already: --scenario is ignored.`);
  if (options.data !== undefined && outsideUrl !== undefined)
    options.log(`${options.data} records the address and body of each request of the proxy.`);
  const stopped = new Promise((done) => process.once('SIGINT', done).once('SIGTERM', done));
  const proxy = outsideUrl === undefined ? '' : `Proxy: ${outsideUrl}\n`;
  process.stdout.write(
    `API:  ${apiUrl}\nPage: ${pageUrl}\n${proxy}\nIn another terminal:\n${exportLine(kubeconfig)}\n`,
  );
  await stopped;
  close();
  return 0;
}
