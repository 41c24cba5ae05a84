import type { Duplex } from 'node:stream';
import { flag } from '../../../../engine/apiserver/query.ts';
import type {
  ApiRequest,
  ApiResponse,
  SessionInput,
  SessionOutput,
} from '../../../../engine/api/Request.ts';
import { fromBytes, toBytes } from '../../../../engine/go/bytes.ts';
import type { LiveCluster } from '../cluster/LiveCluster.ts';
import { withStatus } from '../http/respond.ts';
import { LineDiscipline } from './LineDiscipline.ts';

/** The streams of a client by name: `stdin`, `stdout`, `stderr`, `error`. Only `error` is always there. */
export type ProcessStreams = ReadonlyMap<string, Duplex>;

/** Models: kubelet cri/streaming/remotecommand ServeExec */
function exitStatus(code: number): object {
  if (code === 0) return { metadata: {}, status: 'Success' };
  const message = `command terminated with non-zero exit code: exit code ${code}`;
  const details = { causes: [{ reason: 'ExitCode', message: String(code) }] };
  return { metadata: {}, status: 'Failure', message, reason: 'NonZeroExitCode', details };
}

/** Connects the streams of `exec` or `attach` to a session of the kubelet, which it polls. */
export class ProcessSession {
  readonly #live: LiveCluster;
  readonly #request: ApiRequest;
  readonly #opened: ApiResponse;
  readonly #terminal: LineDiscipline | undefined;
  #streams: ProcessStreams = new Map();
  #hangUp = (): void => undefined;
  /** Requests whose output has not been written yet. */
  #pending = 1;
  #ended = false;
  #plainErrors = false;

  /** `opened` is the kubelet's response to the request that began the session. */
  constructor(live: LiveCluster, request: ApiRequest, opened: ApiResponse) {
    this.#live = live;
    this.#request = request;
    this.#opened = opened;
    this.#terminal = flag(request, 'tty') ? new LineDiscipline() : undefined;
  }

  /**
   * Copies input and output until the process ends, and then calls `hangUp`. With `plainErrors` the
   * stream `error` gets only the message of a failure, as in the first version of the protocol.
   */
  connect(streams: ProcessStreams, hangUp: () => void, plainErrors: boolean): void {
    this.#plainErrors = plainErrors;
    this.#streams = streams;
    this.#hangUp = hangUp;
    streams
      .get('stdin')
      ?.on('data', (chunk: Buffer) => this.#input(fromBytes(chunk)))
      .on('end', () => this.#send({ eof: true }));
    void this.#receive(this.#opened);
  }

  /** Ends the session of a client that has gone. */
  close(): void {
    this.#send({ close: true });
    this.#ended = true;
  }

  #input(stdin: string): void {
    if (!this.#terminal) return this.#send({ stdin });
    const { echo, inputs } = this.#terminal.type(stdin);
    void this.#write('stdout', echo);
    for (const input of inputs) this.#send(input);
  }

  #send(input: SessionInput): void {
    if (this.#ended) return;
    this.#pending++;
    const body = { session: (this.#opened.body as SessionOutput).session, ...input };
    this.#live.send({ ...this.#request, body }, (response) => void this.#receive(response));
  }

  async #write(name: string, text: string): Promise<void> {
    const stream = this.#streams.get(this.#terminal ? 'stdout' : name);
    if (text === '' || !stream?.writable) return;
    const bytes = toBytes(this.#terminal ? text.replaceAll('\n', '\r\n') : text);
    await new Promise((resolve) => stream.write(bytes, resolve));
  }

  async #receive(response: ApiResponse): Promise<void> {
    if (this.#ended) return;
    if (response.code !== 101) return this.#end(withStatus(response).body);
    const { stdout, stderr, exitCode } = response.body as SessionOutput;
    const written = Promise.all([this.#write('stdout', stdout), this.#write('stderr', stderr)]);
    // The end of an attached container is no failure of the client.
    if (exitCode !== undefined)
      return this.#end(exitStatus(this.#request.path.endsWith('/attach') ? 0 : exitCode));
    await written;
    if (--this.#pending === 0) this.#send({});
  }

  async #end(status: unknown): Promise<void> {
    this.#ended = true;
    const result = this.#plainErrors
      ? (status as { message?: string }).message
      : JSON.stringify(status);
    for (const name of ['stdout', 'stderr', 'error']) {
      const stream = this.#streams.get(name);
      if (!stream?.writable) continue;
      if (name === 'error' && result) stream.write(result);
      await new Promise<void>((resolve) => stream.end(resolve));
    }
    this.#hangUp();
  }
}
