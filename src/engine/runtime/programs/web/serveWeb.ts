import { nginxPage } from '../../../network/sockets/nginxPage.ts';
import { reasonPhrase } from '../../../network/sockets/reasonPhrase.ts';
import { byteLength } from '../../../go/bytes.ts';
import { ToolError } from '../../../shell/ToolError.ts';
import { timeMark, withTime } from '../../containerLog.ts';
import { badRequest, filesOf, headerOf, requestLine, versionOf } from '../common.ts';
import type { ProgramHost, Reply, ServerRequest } from '../Program.ts';
import type { WebConfig } from './WebConfig.ts';
import type { Outcome } from './WebRequest.ts';
import { WebRequest } from './WebRequest.ts';
import type { HttpResponse } from '../../../network/sockets/PodServers.ts';
import { WELCOME_PAGE } from '../../images/serverFiles.ts';
import { NEWEST } from '../../images/imageEnv.ts';
import { localLogTime, minutesEast } from '../localTime.ts';

/** nginx's default access log. In its image this is a link to the standard output. */
export const ACCESS_LOG = '/var/log/nginx/access.log';

/** A log file that reaches this length is truncated. */
const LOG_LENGTH_MAX = 128 * 1024;

const TYPES = new Map(
  Object.entries({
    html: 'text/html',
    htm: 'text/html',
    txt: 'text/plain',
    css: 'text/css',
    js: 'application/javascript',
    json: 'application/json',
    svg: 'image/svg+xml',
  }),
);

/** Returns the `Server` header. */
export function serverName(flavor: WebConfig['flavor'], host: ProgramHost): string {
  if (flavor === 'nginx') return `nginx/${versionOf(host, NEWEST.nginx)}`;
  if (flavor !== 'apache') return flavor === 'python' ? 'SimpleHTTP/0.6' : '';
  const isOwnImage = host.image.main === 'httpd-foreground';
  return isOwnImage ? `Apache/${versionOf(host, NEWEST.httpd)} (Unix)` : 'Apache/2.4 (Debian)';
}

function bodyOf({ status, body, notModelled }: Outcome, flavor: WebConfig['flavor']): string {
  if (notModelled !== undefined) return `not modelled: ${notModelled}\n`;
  if (body !== undefined) return body;
  if (flavor === 'nginx') return nginxPage(status).body;
  const reason = reasonPhrase(status);
  return `<html><head>\n<title>${status} ${reason}</title>\n</head><body>\n<h1>${reason}</h1>\n</body></html>\n`;
}

function headersOf(outcome: Outcome, web: WebRequest): Readonly<Record<string, string>> {
  const { status, body, file, headers } = outcome;
  const usual = web.setting('default_type')[0]?.args[0] ?? 'text/plain';
  const type = body === undefined ? 'text/html' : TYPES.get(file?.split('.').at(-1) ?? '');
  const added = web
    .setting('add_header')
    .filter(({ args }) => status < 400 || args[2] === 'always')
    .map(({ args }) => [args[0]!, web.expand(args[1]!)] as const);
  return { 'Content-Type': type ?? usual, ...headers, ...Object.fromEntries(added) };
}

/** Appends a line to a log file. Returns the line instead when the path is a standard stream. */
function writeLog(path: string, line: string, host: ProgramHost): string {
  if (path === 'off' || path === '/dev/null') return '';
  const files = filesOf(host);
  const old = files.find(path, false);
  if (old?.kind === 'link' || !/^\/(?!dev\/|proc\/)/.test(path)) return line;
  const kept = old && old.text.length < LOG_LENGTH_MAX ? old.text : '';
  files.write(path, kept + withTime(line, host.now));
  return '';
}

function accessLine(
  request: ServerRequest,
  { status, body }: HttpResponse,
  flavor: WebConfig['flavor'],
  host: ProgramHost,
): string {
  const common = `${request.from} - - [${timeMark(minutesEast(host))}] "${requestLine(request)}" ${status} ${byteLength(body)}`;
  const headers = ['referer', 'user-agent', 'x-forwarded-for'].map(
    (n) => headerOf(request, n) ?? '-',
  );
  return flavor === 'nginx' ? `${common} "${headers.join('" "')}"` : common;
}

/** A reply to `GET /`, with all that it depends on besides the container's image. */
interface Welcome extends Pick<ServerRequest, 'from' | 'headers'> {
  readonly zone: number;
  readonly reply: Reply;
}

/** Derived: each container's last welcome page. A load asks for the same one again and again. */
const lastWelcomes = new WeakMap<ProgramHost['spec'], Welcome>();

/** Returns the reply of an unchanged nginx to `GET /`, the most frequent request, without reading files. */
export function welcomeReply(request: ServerRequest, host: ProgramHost): Reply {
  const { from, headers } = request;
  const zone = minutesEast(host);
  const last = lastWelcomes.get(host.spec);
  if (last?.headers === headers && last.from === from && last.zone === zone) return last.reply;
  const response = last?.reply.response ?? {
    status: 200,
    server: serverName('nginx', host),
    body: WELCOME_PAGE,
    headers: { 'Content-Type': 'text/html' },
  };
  const stdout = `${accessLine(request, response, 'nginx', host)}\n`;
  const reply: Reply = { response, stdout, cacheable: true };
  lastWelcomes.set(host.spec, { from, headers, zone, reply });
  return reply;
}

/** Returns the reply of nginx to text that is no request. */
export function nginxBadRequest(request: ServerRequest, host: ProgramHost): Reply {
  const { body } = nginxPage(400);
  const head = [
    'HTTP/1.1 400 Bad Request',
    `Server: ${serverName('nginx', host)}`,
    'Content-Type: text/html',
    `Content-Length: ${body.length}`,
    'Connection: close',
  ];
  return badRequest(request, `${head.join('\r\n')}\r\n\r\n${body}`);
}

function serve(request: ServerRequest, config: WebConfig, host: ProgramHost): Reply {
  const { flavor } = config;
  const web = new WebRequest(request, config, host);
  const outcome = web.run();
  const { status, upstream, error, notModelled, missing } = outcome;
  if (upstream) return { upstream, config: { ...config, proxied: (config.proxied ?? 0) + 1 } };
  const body = bodyOf(outcome, flavor);
  const server = serverName(flavor, host);
  const response = { status, server, body, headers: headersOf(outcome, web) };
  const failure = web.failureOf(outcome);
  const reply = {
    response: failure ? { ...response, failure } : response,
    ...(notModelled !== undefined && { notModelled }),
    ...(missing !== undefined && { missing }),
  };
  if (flavor === 'busybox') return { ...reply, cacheable: true };
  const log = (name: string, path: string, line: string): string =>
    writeLog(web.setting(name)[0]?.args[0] ?? path, `${line}\n`, host);
  const usual = flavor === 'nginx' ? ACCESS_LOG : '/dev/stdout';
  const stdout = log('access_log', usual, accessLine(request, reply.response, flavor, host));
  if (flavor !== 'nginx' || !error) return { ...reply, stdout, cacheable: stdout !== '' };
  const line = `${localLogTime(host)} [error] 29#29: ${error}, client: ${request.from}, request: "${requestLine(request)}"`;
  return { ...reply, stdout, stderr: log('error_log', '/var/log/nginx/error.log', line) };
}

/** Handles a request to a web server, and writes its logs. */
export function serveWeb(request: ServerRequest, config: WebConfig, host: ProgramHost): Reply {
  try {
    return serve(request, config, host);
  } catch (error) {
    if (!(error instanceof ToolError)) throw error;
    const response = { status: 500, server: '', body: bodyOf({ status: 500 }, config.flavor) };
    return { response, stderr: `[error] ${error.message}\n` };
  }
}
