import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import type { ServerResponse } from 'node:http';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { filesBelow } from '../../../src/tooling/build/filesBelow.ts';
import { MEDIA_TYPES } from '../../../src/clients/cli/servePage.ts';

/** 5 Mbit/s. */
const BYTES_PER_MS = 625;
const ROUND_TRIP_MS = 40;
const PACKET_BYTES = 1460;
const TICK_MS = 4;

/** The files that GitHub Pages compresses. */
const TEXT = /\.(html|js|css|json|svg|txt)$/;

/** A link on which the open responses take turns, packet by packet. */
class Link {
  readonly #queue: { response: ServerResponse; rest: Buffer }[] = [];
  /** The time at which the last packet had passed, ms. */
  #freeAt = 0;
  readonly packets: { readonly at: number; readonly bytes: number }[] = [];

  send(response: ServerResponse, body: Buffer): void {
    if (this.#queue.push({ response, rest: body }) > 1) return;
    this.#freeAt = Date.now();
    setTimeout(() => this.#tick(), TICK_MS);
  }

  #tick(): void {
    while (this.#queue.length > 0 && this.#freeAt < Date.now()) {
      const { response, rest } = this.#queue.shift()!;
      if (response.destroyed) continue;
      const packet = rest.subarray(0, PACKET_BYTES);
      this.#freeAt += packet.length / BYTES_PER_MS;
      this.packets.push({ at: this.#freeAt, bytes: packet.length });
      response.write(packet);
      if (packet.length === rest.length) response.end();
      else this.#queue.push({ response, rest: rest.subarray(PACKET_BYTES) });
    }
    if (this.#queue.length > 0) setTimeout(() => this.#tick(), TICK_MS);
  }
}

export interface SlowServer {
  readonly url: string;
  /** Returns the bytes that passed between two times of `Date.now`. */
  bytesBetween(from: number, to: number): number;
  has(file: string): boolean;
  close(): void;
}

/**
 * Serves a built page with gzip over one slow link. The browser's own throttling would leave out
 * the downloads of workers.
 */
export async function serveSlowly(folder: string): Promise<SlowServer> {
  const bodies = new Map<string, Buffer>();
  for (const file of filesBelow(folder)) {
    const content = readFileSync(join(folder, file));
    bodies.set(file, TEXT.test(file) ? gzipSync(content) : content);
  }
  const link = new Link();
  const server = createServer(({ url = '' }, response) => {
    const file = url.split('?')[0]!.slice(1) || 'index.html';
    const body = bodies.get(file);
    if (!body) return void response.writeHead(404).end();
    response.writeHead(200, {
      'Content-Type': MEDIA_TYPES[extname(file)] ?? 'application/octet-stream',
      'Content-Length': body.length,
      'Cache-Control': 'max-age=600',
      ...(TEXT.test(file) && { 'Content-Encoding': 'gzip' }),
    });
    setTimeout(() => link.send(response, body), ROUND_TRIP_MS);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/`,
    bytesBetween: (from, to) =>
      link.packets.reduce((sum, { at, bytes }) => sum + (from <= at && at <= to ? bytes : 0), 0),
    has: (file) => bodies.has(file),
    close: () => server.close().closeAllConnections(),
  };
}
