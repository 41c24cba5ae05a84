import { escapeHtml } from '../../go/escapeHtml.ts';
import { goJson } from '../../go/json/goJson.ts';
import { splitUrl, urlMistake } from '../../go/url.ts';
import { proxyRequest } from '../../network/client/proxyRequest.ts';
import { decodePercent, splitTarget } from '../../network/sockets/requestTarget.ts';
import { unescapeUrl } from '../../shell/text/unescapeUrl.ts';
import { SECOND } from '../../sim/time.ts';
import { placeName } from './builtPage.ts';
import { bind, flagOf, GRACEFUL, headerOf, socketOf, text, versionOf } from './common.ts';
import { goBadRequest, goText } from './goServer.ts';
import { parseJson } from './parseJson.ts';
import type { Model, ProgramHost, Reply, ServerRequest } from './Program.ts';
import { redisRequest } from './redis/redis.ts';
import { readCalls } from './standInCalls.ts';

const NEWEST = '6.14.1';
const USUAL_COLOR = '#34577c';
const COLOR = /^(?:#[\da-f]{3,8}|[a-z]+|(?:rgb|hsl)\([\d\s.,%]+\))$/i;

/** Its limit both for connecting to Redis and for writing a response. */
const TIMEOUT_US = 30 * SECOND;

const CACHE_COMMANDS = new Map(
  Object.entries({ GET: 'GET', POST: 'SET', PUT: 'SET', DELETE: 'DEL' }),
);

/** Real paths that are not modelled. Those that only report something still succeed. */
const REPORTS = /^\/(?:metrics|env|headers|configs|(?:api\/)?echo|chunked|swagger|debug\/pprof)\b/;
const ACTIONS = /^\/(?:token|store|panic|ws\/echo|fault_injection|readyz\/(?:en|dis)able)\b/;

/** Returns the value of a flag, or else of its variable; '' without either. */
type Setting = (flag: string) => string;

function settingIn(argv: readonly string[], env: Readonly<Record<string, string>>): Setting {
  return (flag) =>
    flagOf(argv, flag) ?? env[`PODINFO_${flag.toUpperCase().replaceAll('-', '_')}`] ?? '';
}

function json(value: object, status = 200): Reply {
  const lines = Object.entries(value).map(([name, member]) => `  "${name}": ${goJson(member)}`);
  return goText(`{\n${lines.join(',\n')}\n}`, status, {
    'Content-Type': 'application/json; charset=utf-8',
  });
}

/** The real program responds with the status 200 here, and has the code only in the body. */
const errorReply = (code: number, message: string): Reply => json({ code, message });

function cacheFailure(command: string, error: unknown): Reply {
  const reply =
    command === 'SET'
      ? errorReply(500, 'cache set failed')
      : text('', command === 'GET' ? 404 : 400);
  const entry =
    command === 'GET'
      ? { msg: 'cache key not found' }
      : { msg: `cache ${command === 'SET' ? 'set' : 'delete'} failed`, error };
  return { ...reply, stderr: `${JSON.stringify({ level: 'warn', ...entry })}\n` };
}

function cacheReply(request: ServerRequest, key: string, url: string, version: string): Reply {
  const { method = 'GET', body = '', dialled = [] } = request;
  const command = CACHE_COMMANDS.get(method);
  if (!command) return text('', 405);
  if (url === '') return errorReply(400, 'cache server is offline');
  const mistake = urlMistake(url);
  if (mistake) return cacheFailure(command, `failed to parse redis url: ${mistake}`);
  const { userinfo, host: address } = splitUrl(url);
  const [, host, port] = /^([\w.-]+):(\d+)$/.exec(address) ?? [];
  if (!host) return cacheFailure(command, `dial tcp: missing ${address && 'port in '}address`);
  const last = dialled.at(-1);
  if (last?.outcome === 'timeout')
    return { ...cacheFailure(command, `dial tcp ${host}:${port}: i/o timeout`), ...text('', 0) };
  const value = parseJson(last?.response?.body ?? '');
  if (last && value === undefined)
    return cacheFailure(command, `dial tcp ${host}:${port}: ${last.outcome}`);
  if (value instanceof Object && 'error' in value) return cacheFailure(command, value.error);
  const [user = '', password = ''] = userinfo.split(/:(.*)/s).map(unescapeUrl);
  const own = command === 'SET' ? [command, key, body] : [command, key];
  const next = (password ? [['AUTH', ...(user ? [user] : []), password], own] : [own])[
    dialled.length
  ];
  if (next)
    return { dial: proxyRequest(redisRequest(host, next, Number(port), password), 0, TIMEOUT_US) };
  if (command !== 'GET') return text('', 202);
  if (typeof value !== 'string') return cacheFailure(command, '');
  const [major = 0, minor = 0] = version.split('.').map(Number);
  const isRaw = major > 6 || (major === 6 && minor >= 12);
  return goText(value, 200, isRaw ? { 'Content-Type': 'application/octet-stream' } : {});
}

/** Returns the reply for a path that takes only `GET`. */
function pageAt(
  path: string,
  request: ServerRequest,
  setting: Setting,
  host: ProgramHost,
): Reply | undefined {
  if (path === '/healthz' || path === '/readyz') return json({ status: 'OK' });
  const version = versionOf(host, NEWEST);
  if (path === '/version') return json({ version });
  const delay = Number(/^\/delay\/(\d+)$/.exec(path)?.[1]);
  if (delay >= 0) return { ...json({ delay }), delayUs: Math.min(delay, 10) * SECOND };
  if (path !== '/' && path !== '/api/info') return undefined;
  const message = setting('ui-message') || `greetings from podinfo v${version}`;
  const color = setting('ui-color') || USUAL_COLOR;
  if (path !== '/' || !headerOf(request, 'user-agent')?.startsWith('Mozilla'))
    return json({ hostname: host.hostname, version, color, message });
  return goText(`<body style="background: ${COLOR.test(color) ? color : USUAL_COLOR};">
<h1>${escapeHtml(message)}</h1>
<p>${escapeHtml(`${placeName(host)} (v${version})`)}</p>
</body>
`);
}

/** podinfo, as recorded in `e2e/recordings/golden/programs`. Its JSON is shortened, and its page is our own. */
export const podinfo: Model<{ readonly argv: readonly string[] }> = {
  start({ argv, env }, host) {
    const setting = settingIn(argv, env);
    // A Service named podinfo sets PODINFO_PORT to a URL, which is ignored.
    const [http = { port: 9898 }, metrics, grpc] = ['port', 'port-metrics', 'grpc-port'].map(
      (flag) => socketOf(String(Number(setting(flag)))),
    );
    const sockets = [http, metrics ?? [], grpc ? { ...grpc, protocol: 'tcp' as const } : []].flat();
    // The diagnosis reads its login to Redis from these calls.
    const config = { argv, ...readCalls(host) };
    return bind(host, { onTerm: GRACEFUL, server: { model: 'podinfo', sockets, config } });
  },
  respond(request, { config }, host) {
    const refusal = goBadRequest(request);
    if (refusal) return refusal;
    const setting = settingIn(config?.argv ?? [], host.spec.env);
    const [whole] = splitTarget(request.path);
    const prefix = setting('prefix').replace(/^\/?/, '/').replace(/\/$/, '');
    const path = whole.startsWith(prefix) ? whole.slice(prefix.length) || '/' : '';
    const page = pageAt(path, request, setting, host);
    if (page)
      return (request.method ?? 'GET') === 'GET' ? { ...page, cacheable: true } : text('', 405);
    const [, key] = /^\/cache\/([^/]+)$/.exec(path) ?? [];
    if (key)
      return cacheReply(
        request,
        decodePercent(key),
        setting('cache-server'),
        versionOf(host, NEWEST),
      );
    const status = Number(/^\/status\/([2-5]\d\d)$/.exec(path)?.[1]);
    if (status) return json({ status }, status);
    return REPORTS.test(path) || ACTIONS.test(path)
      ? text(`not modelled: ${path} of podinfo\n`, REPORTS.test(path) ? 200 : 501)
      : goText('404 page not found\n', 404);
  },
};
