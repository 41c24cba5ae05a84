import type { Listening, Received } from '../../network/client/tools/NetAccess.ts';
import type { HttpResponse } from '../../network/sockets/PodServers.ts';
import { isRaw } from '../../network/sockets/PodServers.ts';
import { rawRequest, text, unmodelled } from './common.ts';
import type { Model, ServerRequest } from './Program.ts';

interface Listener extends Partial<Listening> {
  /** The client to which a UDP socket has connected itself. */
  readonly peer?: string;
}

function receivedOf(request: ServerRequest, isLast: boolean): Received {
  const { from, fromPort = 0, to = '', body = '' } = request;
  return { text: isRaw(request) ? body : rawRequest(request), from, fromPort, to, isLast };
}

/** Returns a text as the response that an HTTP client reads in it. */
function parseResponse(sent: string): HttpResponse | undefined {
  const status = /^HTTP\/1\.[01] (\d{3})/.exec(sent)?.[1];
  if (status === undefined) return undefined;
  const end = /\r?\n\r?\n|$/.exec(sent)!;
  const fields = [...sent.slice(0, end.index).matchAll(/^(?!content-length)([\w-]+): *(.*)/gim)];
  const headers = Object.fromEntries(fields.map((field) => [field[1]!, field[2]!]));
  const body = sent.slice(end.index + end[0].length);
  return { status: Number(status), server: '', headers, body };
}

/** The socket of `nc -l`, which the shell's tool opens. It sends its input to the first client. */
export const netcat: Model<Listener> = {
  start: () => unmodelled('nc'),
  speaksFirst: () => true,
  respond(request, server) {
    const listener = server.config!;
    const { reply: body = '', repeats } = listener;
    const http = isRaw(request) ? undefined : parseResponse(body);
    const staysOpen = isRaw(request) && request.keep === true && !repeats;
    const isLast = !staysOpen && !(http && request.keep);
    return {
      response: http ?? { status: 0, server: '', body, staysOpen },
      received: receivedOf(request, isLast),
      ...(body !== '' && !repeats && { config: { ...listener, reply: '' } }),
    };
  },
  onClose: (request) => ({ received: receivedOf(request, true) }),
  answerDatagram(request, server) {
    const listener = server.config!;
    const { reply = '', loopback, isForAll, repeats } = listener;
    const peer = `${request.from}:${request.fromPort}`;
    if ((loopback && !request.to?.startsWith('127.')) || (listener.peer ?? peer) !== peer)
      return undefined;
    return {
      ...(reply !== '' && text(reply, 0)),
      received: receivedOf(request, false),
      config: { ...listener, reply: repeats ? reply : '', ...(!isForAll && { peer }) },
    };
  },
};
