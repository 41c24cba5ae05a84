import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import { createServer as createHttpServer, get } from 'node:http';
import type { AddressInfo, Server, Socket } from 'node:net';
import { connect, createServer } from 'node:net';
import type { Duplex } from 'node:stream';

/** A proxy on loopback. It resolves no name: whatever a client asks for, it connects to one port on loopback. */
export class MockProxy {
  /** What clients have asked for, such as `CONNECT api.test:443`, followed by `user:password` if they sent one. */
  readonly requests: string[] = [];
  /** When set, the HTTP proxy answers every request with this status. */
  refusal: number | undefined;
  readonly #protocol: string;
  readonly #targetPort: number;
  readonly #server: Server;
  readonly #sockets = new Set<Socket>();

  constructor(protocol: 'http' | 'socks5', target: string) {
    this.#protocol = protocol;
    this.#targetPort = Number(new URL(target).port);
    this.#server =
      protocol === 'http'
        ? this.#httpServer()
        : createServer((client) => void this.#serveSocks(client));
    this.#server.on('connection', (socket) =>
      this.#sockets.add(socket.on('error', () => undefined)),
    );
  }

  /** Listens on a free port and returns the proxy's URL. */
  async start(): Promise<string> {
    await once(this.#server.listen(0, '127.0.0.1'), 'listening');
    return `${this.#protocol}://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  stop(): void {
    this.#server.close();
    for (const socket of this.#sockets) socket.destroy();
  }

  #note({ method, url, headers }: IncomingMessage): void {
    const login = atob(headers['proxy-authorization']?.replace('Basic ', '') ?? '');
    this.requests.push(`${method} ${url} ${login}`.trim());
  }

  #httpServer(): Server {
    return createHttpServer((request, response) => {
      this.#note(request);
      if (this.refusal) return void response.writeHead(this.refusal).end();
      const { pathname, search } = new URL(request.url!);
      const target = { host: '127.0.0.1', port: this.#targetPort, path: pathname + search };
      get({ ...target, headers: request.headers, agent: false }, (answer) =>
        answer.pipe(response.writeHead(answer.statusCode!, answer.headers)),
      ).on('error', () => response.destroy());
    }).on('connect', (request, client) => {
      this.#note(request);
      if (this.refusal) return void client.end(`HTTP/1.1 ${this.refusal} Refused\r\n\r\n`);
      client.write('HTTP/1.1 200 OK\r\n\r\n');
      this.#relay(client);
    });
  }

  /** Follows RFC 1928 and RFC 1929, for names and IPv4 addresses. */
  async #serveSocks(client: Socket): Promise<void> {
    const exchange = async (...reply: readonly number[]): Promise<Buffer> => {
      client.write(Uint8Array.from(reply));
      return ((await once(client, 'data')) as [Buffer])[0];
    };
    const hasLogin = (await exchange()).subarray(2).includes(2);
    let login = '';
    if (hasLogin) {
      const fields = await exchange(5, 2);
      const userEnd = 2 + fields[1]!;
      login = `${String(fields.subarray(2, userEnd))}:${String(fields.subarray(userEnd + 1))}`;
    }
    const request = await exchange(hasLogin ? 1 : 5, 0);
    const host =
      request[3] === 1 ? request.subarray(4, 8).join('.') : String(request.subarray(5, -2));
    this.requests.push(`SOCKS ${host}:${request.readUInt16BE(request.length - 2)} ${login}`.trim());
    client.write(Uint8Array.of(5, 0, 0, 1, 0, 0, 0, 0, 0, 0));
    this.#relay(client);
  }

  #relay(client: Duplex): void {
    const target = connect(this.#targetPort, '127.0.0.1').on('error', () => client.destroy());
    this.#sockets.add(target);
    client.pipe(target).pipe(client);
  }
}
