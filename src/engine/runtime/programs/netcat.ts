import { rawRequest, text, unmodelled } from './common.ts';
import type { Model } from './Program.ts';

/** The socket of `nc -l`, which the shell's tool opens. It sends its input to the client. */
export const netcat: Model<string> = {
  start: () => unmodelled('nc'),
  respond(request, { config: sent = '' }) {
    const received =
      request.headers['Protocol'] === 'raw' ? (request.body ?? '') : rawRequest(request);
    const status = /^HTTP\/1\.[01] (\d{3})/.exec(sent)?.[1];
    if (status === undefined) return { ...text(sent, 0), received };
    const end = /\r?\n\r?\n|$/.exec(sent)!;
    const fields = [...sent.slice(0, end.index).matchAll(/^(?!content-length)([\w-]+): *(.*)/gim)];
    const headers = Object.fromEntries(fields.map((field) => [field[1]!, field[2]!]));
    const body = sent.slice(end.index + end[0].length);
    return { response: { status: Number(status), server: '', headers, body }, received };
  },
};
