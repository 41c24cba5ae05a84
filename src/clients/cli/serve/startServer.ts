import { once } from 'node:events';
import { rmSync } from 'node:fs';
import type { AddressInfo, Server, Socket } from 'node:net';
import { join } from 'node:path';
import { installKeys } from '../../../engine/api/core/serviceaccount/token.ts';
import type { ClusterOptions } from '../../library/api.ts';
import type { Run } from '../../../worker/run/Run.ts';
import { listen } from '../listen.ts';
import { PAGE_FOLDER } from '../pageFolder.ts';
import type { ManifestFile } from '../run/readManifests.ts';
import { applyManifests } from './applyManifests.ts';
import type { StaticToken } from './auth/Authenticator.ts';
import { Authenticator } from './auth/Authenticator.ts';
import { createServerCertificate } from './auth/certificates.ts';
import { loadCredentials, writeKubeconfig } from './auth/credentials.ts';
import { startSigner } from './auth/startSigner.ts';
import { changedBehaviorText } from '../../library/changedBehaviorText.ts';
import { DataFile } from './cluster/DataFile.ts';
import type { LiveOptions } from './cluster/LiveCluster.ts';
import { LiveCluster } from './cluster/LiveCluster.ts';
import { openRun } from './cluster/openRun.ts';
import { ApiEndpoint } from './http/ApiEndpoint.ts';
import { LivePages } from './LivePages.ts';
import { OutsideProxy } from './outside/OutsideProxy.ts';
import { callWebhook } from './webhooks/callWebhook.ts';

/** The API's port when none is given. When it is busy, every second one after it is tried. */
export const USUAL_API_PORT = 6443;
const PORTS_TRIED = 10;

/** The flags of `kubarium serve`, with their files read. */
export interface ServeOptions extends ClusterOptions, Omit<LiveOptions, 'file'> {
  /** The folder for keys and kubeconfigs. */
  readonly home: string;
  readonly port: number | undefined;
  /** The port of the proxy for real clients, which is off without one. */
  readonly outsidePort?: number | undefined;
  readonly data: string | undefined;
  readonly addons?: readonly string[];
  readonly manifests: readonly ManifestFile[];
  readonly tokens: readonly StaticToken[];
}

/** A running server. */
export interface Served {
  readonly live: LiveCluster;
  readonly apiUrl: string;
  readonly pageUrl: string;
  readonly outsideUrl: string | undefined;
  /** The path of the administrator's kubeconfig. */
  readonly kubeconfig: string;
  readonly close: () => void;
}

function startCluster(
  options: ServeOptions,
  file: DataFile | undefined,
  authenticator: Authenticator,
): LiveCluster {
  const started: LiveCluster[] = [];
  const prepare = (run: Run): void => {
    installKeys(run.cluster.sim, authenticator);
    run.cluster.planes.eachServer(({ apiServer }, i) => {
      apiServer.host = {
        certificate: authenticator.certificate,
        sign: (text) => authenticator.sign(text),
        verify: (text, signature) => authenticator.verify(text, signature),
        keySet: () => authenticator.keySet(),
        staticUser: (token) => authenticator.staticUser(token),
        // A journal that is being replayed contains the answers.
        callWebhook: (call, asked) => started[0] && callWebhook(started[0], i, call, asked),
      };
    });
  };
  return (started[0] = new LiveCluster(openRun(options, file, prepare), { ...options, file }));
}

async function listenOnLoopback(
  server: Server,
  given: number | undefined,
  flag = '--port',
): Promise<number> {
  for (let i = 0; i < (given === undefined ? PORTS_TRIED : 1); i++) {
    try {
      await once(server.listen(given ?? USUAL_API_PORT + 2 * i, '127.0.0.1'), 'listening');
      return (server.address() as AddressInfo).port;
    } catch (error) {
      if ((error as { code?: string }).code !== 'EADDRINUSE') throw error;
    }
  }
  throw new Error(`port ${given ?? USUAL_API_PORT} is busy; choose another one with ${flag}`);
}

/** Returns a function that closes a server with all its connections, upgraded ones too. */
function closer(server: Server): () => void {
  const sockets = new Set<Socket>();
  server.on('connection', (socket) =>
    sockets.add(socket.on('close', () => sockets.delete(socket))),
  );
  return () => {
    server.close();
    for (const socket of sockets) socket.destroy();
  };
}

/** Starts a cluster with its API and its page. After an error nothing of it keeps running. */
export async function startServer(options: ServeOptions): Promise<Served> {
  const credentials = await loadCredentials(options.home);
  const { authority, pageToken } = credentials;
  const tls = { ...(await createServerCertificate(authority)), ca: authority.cert };
  const authenticator = new Authenticator(credentials, options.tokens);
  const file = options.data === undefined ? undefined : new DataFile(options.data);
  const cleanups = [(): void => file?.close()];
  const close = (): void =>
    cleanups
      .splice(0)
      .reverse()
      .forEach((cleanup) => cleanup());
  try {
    const live = startCluster(options, file, authenticator);
    if (file?.changed) options.log(changedBehaviorText(file.changed));
    const proxy =
      options.outsidePort === undefined ? undefined : new OutsideProxy(live, options.log).server;
    const api = new ApiEndpoint(live, authenticator, tls, options.log).server;
    cleanups.push(() => live.close(), closer(api));
    if (proxy) cleanups.push(closer(proxy));
    const outside = proxy && (await listenOnLoopback(proxy, options.outsidePort, '--outside-port'));
    const port = await listenOnLoopback(api, options.port);
    const page = await listen(PAGE_FOLDER, options.port === 0 ? 0 : undefined, port + 1);
    cleanups.push(closer(page.server));
    const pages = new LivePages(live, pageToken, options.speed);
    page.server.on('upgrade', (message, socket, head) => pages.accept({ message, socket, head }));
    if (!options.without.includes('kube-controller-manager')) startSigner(live, authority);
    await applyManifests(live, options, options.log);
    const apiUrl = `https://127.0.0.1:${port}`;
    const kubeconfig = join(options.home, `kubeconfig-${port}`);
    writeKubeconfig(kubeconfig, apiUrl, credentials);
    if (options.port === 0) cleanups.push(() => rmSync(kubeconfig, { force: true }));
    return {
      live,
      apiUrl,
      pageUrl: `http://127.0.0.1:${page.port}/?live=${pageToken}`,
      outsideUrl: proxy && `http://127.0.0.1:${outside}`,
      kubeconfig,
      close,
    };
  } catch (error) {
    close();
    throw error;
  }
}
