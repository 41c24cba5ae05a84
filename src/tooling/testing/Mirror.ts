import { once } from 'node:events';
import type { IncomingHttpHeaders, Server, ServerResponse } from 'node:http';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';

/** The folder of `k8s.io/examples` on the host of downloads. */
export const EXAMPLES = '/kubernetes/website/main/content/en/examples';

/** A file's content, or a function that answers its request. */
type Served = string | Uint8Array | ((response: ServerResponse) => void);

/** A server on loopback that takes the place of the host of downloads. */
export class Mirror {
  readonly requests: { method?: string; path?: string; headers: IncomingHttpHeaders }[] = [];
  readonly #server: Server;

  constructor(files: Readonly<Record<string, Served>>) {
    this.#server = createServer(({ method, url: path, headers }, response) => {
      this.requests.push({ method, path, headers });
      const file = files[path ?? ''];
      response.setHeader('Access-Control-Allow-Origin', '*');
      if (typeof file === 'function') file(response);
      else response.writeHead(file === undefined ? 404 : 200).end(file);
    });
  }

  /** Listens on a free port and returns the value for `KUBARIUM_DOWNLOAD_BASE`. */
  async start(): Promise<string> {
    await once(this.#server.listen(0, '127.0.0.1'), 'listening');
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  async stop(): Promise<void> {
    this.#server.closeAllConnections();
    await once(this.#server.close(), 'close');
  }
}
