import { Duplex } from 'node:stream';
import { constants, deflateRawSync, deflateSync, inflateRawSync } from 'node:zlib';
import { SPDY_DICTIONARY } from './spdyDictionary.ts';

/** The first word of control frames of version 3. */
const SYN_STREAM = 0x8003_0001;
const SYN_REPLY = 0x8003_0002;
const RST_STREAM = 0x8003_0003;
const PING = 0x8003_0006;
const GOAWAY = 0x8003_0007;

const FIN = 1;
const FRAME_BYTES_MAX = 4 << 20;
const STREAMS_MAX = 1000;
const WINDOW_BYTES = 32 << 10;
const FLUSH = { finishFlush: constants.Z_SYNC_FLUSH };

/** Receives a stream that the client opened, with its headers. */
export type OnStream = (stream: Duplex, headers: ReadonlyMap<string, string>) => void;

/**
 * The server's side of SPDY/3.1 as client-go uses it: the client opens all streams, and there is no
 * flow control. kubectl tunnels it through a WebSocket for `port-forward`.
 */
export class SpdyConnection {
  readonly #socket: Duplex;
  readonly #onStream: OnStream;
  readonly #streams = new Map<number, Duplex>();
  #input: Buffer = Buffer.alloc(0);
  /** All headers are one zlib stream; this is its window. Is undefined before the first block. */
  #window: Buffer | undefined;

  constructor(socket: Duplex, onStream: OnStream) {
    this.#socket = socket;
    this.#onStream = onStream;
  }

  /** Reads frames until the connection ends. A malformed frame ends it. */
  start(): void {
    const socket = this.#socket;
    const close = (): void => void socket.destroy();
    socket.on('error', close).on('end', close);
    socket.on('close', () => this.#streams.forEach((stream) => stream.destroy()));
    socket.on('data', (chunk: Buffer) => {
      try {
        this.#read(chunk);
      } catch {
        close();
      }
    });
  }

  #read(chunk: Buffer): void {
    let input = Buffer.concat([this.#input, chunk]);
    while (input.length >= 8) {
      const end = 8 + input.readUIntBE(5, 3);
      if (end > FRAME_BYTES_MAX) throw new Error('the frame is too large');
      if (input.length < end) break;
      this.#frame(input.readUInt32BE(0), input[4]!, input.subarray(8, end));
      input = input.subarray(end);
    }
    this.#input = input;
  }

  #frame(word: number, flags: number, payload: Buffer): void {
    if (word === SYN_STREAM) this.#open(payload);
    else if (word === RST_STREAM) this.#streams.get(payload.readUInt32BE(0))?.destroy();
    else if (word === PING && !this.#socket.writableNeedDrain) this.#write(PING, 0, payload);
    else if (word === GOAWAY) this.#socket.end();
    const stream = this.#streams.get(word);
    if (!stream) return;
    if (stream.readableLength > FRAME_BYTES_MAX) throw new Error('the stream is not read');
    if (payload.length > 0) stream.push(payload);
    if (flags & FIN) stream.push(null);
  }

  #write(word: number, flags: number, payload: Buffer, done?: () => void): void {
    const head = Buffer.alloc(8);
    head.writeUInt32BE(word);
    head.writeUInt32BE((flags << 24) | payload.length, 4);
    this.#socket.write(Buffer.concat([head, payload]), () => done?.());
  }

  #headers(block: Buffer): ReadonlyMap<string, string> {
    const dictionary = this.#window ?? SPDY_DICTIONARY;
    // The first block begins with zlib's header and the id of the dictionary.
    const data = inflateRawSync(block.subarray(this.#window ? 0 : 6), {
      ...FLUSH,
      dictionary,
      maxOutputLength: WINDOW_BYTES,
    });
    this.#window = Buffer.concat([dictionary, data]).subarray(-WINDOW_BYTES);
    let at = 4;
    const text = (): string => data.toString('utf8', at + 4, (at += 4 + data.readUInt32BE(at)));
    const headers = new Map<string, string>();
    while (at < data.length) headers.set(text(), text());
    return headers;
  }

  #open(payload: Buffer): void {
    const id = payload.readUInt32BE(0) & 0x7fff_ffff;
    if (this.#streams.size >= STREAMS_MAX || this.#streams.has(id))
      throw new Error('the stream is refused');
    const noHeaders = (this.#window ? deflateRawSync : deflateSync)(Buffer.alloc(4), FLUSH);
    const headers = this.#headers(payload.subarray(10));
    const stream = new Duplex({
      read: () => undefined,
      write: (chunk: Buffer, _, done) => this.#write(id, 0, chunk, done),
      final: (done) => this.#write(id, FIN, Buffer.alloc(0), done),
    });
    this.#streams.set(id, stream);
    stream.on('error', () => stream.destroy()).on('close', () => this.#streams.delete(id));
    this.#write(SYN_REPLY, 0, Buffer.concat([payload.subarray(0, 4), noHeaders]));
    this.#onStream(stream, headers);
  }
}
