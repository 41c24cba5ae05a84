import { goGetError, goLookupError } from '../../network/client/goErrors.ts';
import type { HttpRequest } from '../../network/client/NetRequest.ts';
import type { Finding } from '../../network/client/NetTask.ts';
import { proxyRequest } from '../../network/client/proxyRequest.ts';
import { isUnresolved } from '../../network/client/tools/NetAccess.ts';
import { SECOND } from '../../sim/time.ts';
import { splitTarget } from '../../network/sockets/requestTarget.ts';
import { parameterOf } from './common.ts';
import { agnhostLog, goBadRequest, goJsonText, goText } from './goServer.ts';
import type { Model, Reply, ServerRequest } from './Program.ts';

/** The settings and data of a server of the guestbook. */
export interface Guestbook {
  /** The port of the other servers. */
  readonly backendPort: number;
  readonly store: Readonly<Record<string, string>>;
  /** The addresses that have registered for changes. */
  readonly replicas: readonly string[];
}

/** A request with the parameters that each path logs. */
type Handler = readonly [
  parameters: readonly string[],
  handle: (values: readonly string[], book: Guestbook, dialled: readonly Finding[]) => Reply,
];

const EMPTY_KEY = goText('cannot set with empty key.\n', 400);

/** Returns the request of one server of the guestbook to another. */
export function backendRequest(host: string, port: number, path: string): HttpRequest {
  const headers = { 'User-Agent': 'Go-http-client/1.1' };
  return proxyRequest({ host, port, path, headers }, 0, 5 * SECOND);
}

/** Returns the error of a `backendRequest` without a response. */
export function backendError({ host, port, path }: HttpRequest, f: Finding): string {
  return `Get "http://${host}:${port}${path}": ${goGetError(port, f)}`;
}

/** Stores a value, and then sends it to one replica after the other. */
const set: Handler[1] = ([key = '', value = ''], book, dialled) => {
  if (key === '') return EMPTY_KEY;
  const { replicas, backendPort, store } = book;
  const request = (i: number): HttpRequest =>
    backendRequest(replicas[i]!, backendPort, `/set?key=${key}&value=${value}`);
  const last = dialled.at(-1);
  if (last && !last.response) {
    const failed = request(dialled.length - 1);
    const error = `propagating to replica '${failed.host}': ${backendError(failed, last)}`;
    return goText(`encountered error while ${error}\n`, 417);
  }
  const next =
    dialled.length < replicas.length
      ? { dial: request(dialled.length) }
      : goJsonText({ message: 'Updated' });
  return last ? next : { ...next, config: { ...book, store: { ...store, [key]: value } } };
};

/** Passes a write to the primary's Service and a read to that of the replicas. */
const forward: Handler[1] = ([given = '', key = '', value = ''], { backendPort }, [f]) => {
  const command = given.toLowerCase();
  if (command !== 'get' && command !== 'set') return goText(`unsupported cmd: '${command}'\n`, 400);
  if (command === 'set' && key === '') return EMPTY_KEY;
  const host = command === 'set' ? 'agnhost-primary' : 'agnhost-replica';
  const dial = backendRequest(host, backendPort, `/${command}?key=${key}&value=${value}`);
  if (!f) return { dial };
  if (f.response) return goText(f.response.body);
  return isUnresolved(f)
    ? goText(`host and/or port param are invalid. ${goLookupError(host, f)}\n`, 400)
    : goText(`encountered error: ${backendError(dial, f)}\n`, 417);
};

const get: Handler[1] = ([key = ''], { store }) =>
  goJsonText({ data: key === '' ? store : Object.hasOwn(store, key) ? store[key] : '' });

const register: Handler[1] = ([host = ''], book) => ({
  ...goJsonText({ data: book.store }),
  config: { ...book, replicas: [...book.replicas, host] },
});

const HANDLERS = new Map<string, Handler>([
  ['/get', [['key'], get]],
  ['/set', [['key', 'value'], set]],
  ['/register', [['host'], register]],
  ['/guestbook', [['cmd', 'key', 'value'], forward]],
]);

function handle({ path: target, dialled = [] }: ServerRequest, book: Guestbook): [Reply, string?] {
  const [path] = splitTarget(target);
  const [names, handler] = HANDLERS.get(path) ?? [];
  if (!names || !handler) return [goText('404 page not found\n', 404)];
  const values = names.map((name) => parameterOf(target, name) ?? '');
  const reply = handler(values, book, dialled);
  const line = `GET ${path}?${names.map((name, i) => `${name}=${values[i]}`).join('&')}`;
  return dialled.length > 0 ? [reply] : [reply, line];
}

/** The server of `agnhost guestbook`, which its process starts. Models: test/images/agnhost/guestbook */
export const agnhostGuestbook: Model<Guestbook> = {
  start: ({ argv }) => ({ exec: argv }),
  respond(request, { config }, host) {
    const refusal = goBadRequest(request);
    if (refusal) return refusal;
    const [reply, line] = handle(request, config!);
    return line === undefined ? reply : { ...reply, stderr: agnhostLog(host, line) };
  },
};
