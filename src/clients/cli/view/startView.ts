import { randomBytes } from 'node:crypto';
import { listen } from '../listen.ts';
import { acceptPage } from '../pageSocket.ts';
import type { ReadClient } from './ReadClient.ts';
import type { ViewedCluster } from './ViewedCluster.ts';
import { ViewPages } from './ViewPages.ts';

/** The default port. It differs from that of the simulation's page, whose storage it must not share. */
export const USUAL_VIEW_PORT = 4273;

/** Serves the page of a real cluster on loopback, with a new token. */
export async function startView(
  folder: string,
  client: ReadClient,
  cluster: ViewedCluster,
  asked: number | undefined,
): Promise<{ readonly url: string; readonly close: () => void }> {
  const token = randomBytes(24).toString('base64url');
  const pages = new ViewPages(client, cluster);
  const { server, port } = await listen(folder, asked, USUAL_VIEW_PORT);
  const sockets = new Set<{ terminate(): void }>();
  server.on('upgrade', (message, socket, head) =>
    acceptPage({ message, socket, head }, token, 'view', (ws) => {
      sockets.add(ws.on('close', () => sockets.delete(ws)));
      pages.connect(ws);
    }),
  );
  const close = (): void => {
    pages.close();
    for (const ws of sockets) ws.terminate();
    server.close();
    server.closeAllConnections();
  };
  return { url: `http://127.0.0.1:${port}/?real=${token}`, close };
}
