import { byteLength } from '../../go/bytes.ts';
import type { HttpResponse } from '../sockets/PodServers.ts';
import type { ClientOutput } from './clientProgram.ts';
import { curlTalk } from './curlTalk.ts';
import type { HttpRequest } from './NetRequest.ts';
import { authority, urlOf } from './requestLine.ts';
import {
  CURL_ADVICE,
  curlTlsError,
  endsInHandshake,
  opensslError,
  placeholderNote,
  verifyErrors,
} from './tlsOutput.ts';
import type { Finding } from './NetTask.ts';
import { reasonPhrase } from '../sockets/reasonPhrase.ts';

/** Formats a status: `404 Not Found`. */
export function statusText({ status, server }: HttpResponse): string {
  return `${status} ${reasonPhrase(status, server)}`.trimEnd();
}

/** Formats the status line and headers of a response. */
export function responseHead(r: HttpResponse): string {
  const lines = [
    `HTTP/1.1 ${statusText(r)}`,
    ...(r.server === '' ? [] : [`Server: ${r.server}`]),
    ...Object.entries(r.headers ?? {}).flatMap(([k, all]) =>
      all.split('\n').map((v) => `${k}: ${v}`),
    ),
    `Content-Length: ${byteLength(r.body)}`,
    ...(r.server === '' ? [] : ['Connection: keep-alive']),
  ];
  return `${lines.join('\n')}\n\n`;
}

function seconds(us: number): string {
  return (us / 1_000_000).toFixed(6);
}

/** Returns the text of `--write-out`. */
export function writtenOut(r: HttpRequest, f: Finding): string {
  const values: Readonly<Record<string, string>> = {
    http_code: String(f.response?.status ?? 0).padStart(3, '0'),
    response_code: String(f.response?.status ?? 0).padStart(3, '0'),
    time_namelookup: seconds(f.resolvedUs),
    time_connect: seconds(f.connectedUs),
    time_total: seconds(f.totalUs),
    time_starttransfer: seconds(f.response ? f.totalUs : 0),
    url_effective: urlOf(r),
    ssl_verify_result: String(verifyErrors(f.handshake?.problems ?? [])[0]?.[0] ?? 0),
    content_type: f.response?.headers?.['Content-Type'] ?? '',
    redirect_url: f.response?.headers?.['Location'] ?? '',
    remote_port: String(r.port),
    remote_ip: f.ip,
    local_ip: f.localIP,
    size_download: String(f.response?.body.length ?? 0),
  };
  return r.writeOut
    .replace(/%\{(\w+)\}/g, (all, name: string) =>
      Object.hasOwn(values, name) ? values[name]! : `(not modelled: ${all})`,
    )
    .replaceAll('\\n', '\n')
    .replaceAll('\\t', '\t');
}

/**
 * Returns curl's exit code and message when there is no response.
 * Models: curl(1) EXIT CODES, curl 8.14 lib/connect.c
 */
function curlError(r: HttpRequest, f: Finding): readonly [number, string] {
  if (endsInHandshake(r, f)) return curlTlsError(r, f);
  const ms = Math.round(f.totalUs / 1000);
  switch (f.outcome) {
    case 'not found':
      return [6, `Could not resolve host: ${r.host}`];
    case 'dns failed':
    case 'dns timeout':
      return [6, `Could not resolve host: ${r.host}`];
    case 'closed':
      return [52, 'Empty reply from server'];
    case 'not http':
      return [1, 'Received HTTP/0.9 when not allowed'];
    case 'reset':
      return [56, 'Recv failure: Connection reset by peer'];
    case 'timeout': {
      if (f.connectedUs > 0 && r.maxTimeUs === 0) {
        return [56, 'Recv failure: Connection timed out'];
      }
      if (r.connectTimeoutUs === 0 && r.maxTimeUs === 0) {
        return [
          28,
          `Failed to connect to ${r.host} port ${r.port} after ${ms} ms: Could not connect to server`,
        ];
      }
      const waited = f.ip === '' ? 'Resolving' : 'Connection';
      const late = f.connectedUs > 0 ? 'Operation timed out' : `${waited} timed out`;
      const got = f.connectedUs > 0 ? ' with 0 bytes received' : '';
      return [28, `${late} after ${ms} milliseconds${got}`];
    }
    default:
      return [
        7,
        `Failed to connect to ${r.host} port ${r.port} after ${ms} ms: Could not connect to server`,
      ];
  }
}

/** Formats curl's output, without the progress meter. */
export function curlOutput(r: HttpRequest, f: Finding): ClientOutput {
  const after = writtenOut(r, f);
  const { response } = f;
  const talk = (error: string): string =>
    r.verbose ? curlTalk(r, f, response ? responseHead(response) : '', error) : '';
  if (!response) {
    const [exit, text] = curlError(r, f);
    return {
      stdout: after,
      stderr:
        talk(text) +
        (r.quiet
          ? ''
          : `curl: (${exit}) ${text}\n${exit === 60 ? CURL_ADVICE + placeholderNote(f, '-k') : ''}`),
      exit,
    };
  }
  if (r.fail && response.status >= 400) {
    const text = `The requested URL returned error: ${response.status}`;
    return {
      stdout: after,
      stderr: talk(text) + (r.quiet ? '' : `curl: (22) ${text}\n`),
      exit: 22,
    };
  }
  const body = r.method === 'HEAD' ? '' : response.body;
  const text = (r.include ? responseHead(response) : '') + body;
  const stderr = talk('');
  if (r.file === '') return { stdout: text + after, stderr, exit: 0 };
  return { stdout: after, stderr, exit: 0, file: { path: r.file, text } };
}

function wgetProgress(r: HttpRequest, { ip, response }: Finding): string {
  const connecting =
    ip === '' || r.quiet ? '' : `Connecting to ${authority(r)} (${ip}:${r.port})\n`;
  return (
    connecting + (r.include && response ? responseHead(response).replace(/.*\n/g, '  $&') : '')
  );
}

/** Formats the output for a redirect that the client follows. */
export function redirectOutput(r: HttpRequest, f: Finding): ClientOutput {
  if (r.tool === 'wget') return { stdout: '', stderr: wgetProgress(r, f), exit: 0 };
  const head = responseHead(f.response!);
  const stderr = r.verbose ? curlTalk(r, f, head, '') : '';
  return { stdout: r.include && r.file === '' ? head : '', stderr, exit: 0 };
}

function wgetError(r: HttpRequest, f: Finding): string {
  switch (f.outcome) {
    case 'not found':
    case 'dns failed':
    case 'dns timeout':
      return `bad address '${authority(r)}'`;
    case 'timeout':
      if (f.connectedUs > 0 && r.maxTimeUs === 0)
        return 'error getting response: Operation timed out';
      return r.maxTimeUs > 0
        ? 'download timed out'
        : `can't connect to remote host (${f.ip}): Operation timed out`;
    case 'unreachable':
      return `can't connect to remote host (${f.ip}): No route to host`;
    case 'closed':
    case 'not http':
      return 'error getting response';
    case 'reset':
      return 'error getting response: Connection reset by peer';
    default:
      return `can't connect to remote host (${f.ip}): Connection refused`;
  }
}

/** Formats the output of busybox's wget. */
export function wgetOutput(r: HttpRequest, f: Finding): ClientOutput {
  const { response } = f;
  const connecting = wgetProgress(r, f);
  if (endsInHandshake(r, f)) {
    const refused = 'error:0A000086:SSL routines::certificate verify failed';
    const stderr = `${connecting}${f.handshake?.served ? refused : opensslError(f)}\nssl_client: SSL_connect\nwget: error getting response: Connection reset by peer\n${placeholderNote(f, '--no-check-certificate')}`;
    return { stdout: '', stderr, exit: 1 };
  }
  if (!response) return { stdout: '', stderr: `${connecting}wget: ${wgetError(r, f)}\n`, exit: 1 };
  if (response.status >= 400) {
    const status = `HTTP/1.1 ${statusText(response)}`;
    return { stdout: '', stderr: `${connecting}wget: server returned error: ${status}\n`, exit: 1 };
  }
  if (r.method === 'HEAD') {
    return {
      stdout: '',
      stderr: r.quiet ? connecting : `${connecting}remote file exists\n`,
      exit: 0,
    };
  }
  const where = r.file === '' ? 'writing to stdout' : `saving to '${r.file}'`;
  const done = r.file === '' ? 'written to stdout' : `'${r.file}' saved`;
  const size = String(byteLength(response.body)).padStart(5);
  const bar = `${(r.file.split('/').at(-1) || '-').padEnd(20)} 100% |${'*'.repeat(32)}| ${size}  0:00:00 ETA`;
  const closing = r.quiet ? '' : `${bar}\n${done}\n`;
  const stderr = r.quiet ? connecting : `${connecting}${where}\n${closing}`;
  if (r.file === '') return { stdout: response.body, stderr, closing, exit: 0 };
  return { stdout: '', stderr, closing, exit: 0, file: { path: r.file, text: response.body } };
}
