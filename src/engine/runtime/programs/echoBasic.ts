import { goDuration } from '../../go/duration.ts';
import { goQuote } from '../../go/goQuote.ts';
import { goJson } from '../../go/json/goJson.ts';
import { canonicalHeader, splitTarget } from '../../network/sockets/requestTarget.ts';
import { bind, GO_DEFAULT, headerOf, parameterOf, socketOf, text, unmodelled } from './common.ts';
import { goBadRequest, goText, remoteAddress } from './goServer.ts';
import type { Model, Reply, ServerRequest } from './Program.ts';

interface Settings {
  readonly httpPort: string;
  readonly namespace: string;
  readonly ingress: string;
  readonly service: string;
  readonly pod: string;
}

const JSON_HEADERS = { 'Content-Type': 'application/json', 'X-Content-Type-Options': 'nosniff' };

/** The other servers of the image: the variable that selects each, and its TCP ports. */
const OTHER_SERVERS = { GRPC_ECHO_SERVER: [3000], TCP_ECHO_SERVER: [3000], UDP_ECHO_SERVER: [] };

/** Returns the response headers that a request asks for as `name:value,name:value`. */
function askedHeaders(request: ServerRequest): Record<string, string> {
  const all = new Map<string, string>();
  for (const pair of headerOf(request, 'x-echo-set-header')?.split(',') ?? []) {
    const [name = '', ...rest] = pair.trim().split(':');
    const value = rest.join(':').trim();
    if (name !== '') all.set(name, all.has(name) ? `${all.get(name)},${value}` : value);
  }
  return Object.fromEntries(all);
}

function json(status: number, body: string, more: Record<string, string> = {}): Reply {
  return { response: { status, server: '', body, headers: { ...more, ...JSON_HEADERS } } };
}

function echo(request: ServerRequest, settings: Settings): Reply {
  const { path, method = 'GET' } = request;
  const stdout = `Echoing back request made to ${path} to client (${remoteAddress(request)})\n`;
  const delay = parameterOf(path, 'delay') || '0';
  const delayUs = goDuration(delay);
  if (delayUs === undefined) {
    const fault = /^[\d.]+$/.test(delay) ? 'missing unit in' : 'invalid';
    return {
      ...json(500, goJson({ message: `time: ${fault} duration ${goQuote(delay)}` })),
      stdout,
    };
  }
  const sent = Object.entries(request.headers)
    .map(([name, value]) => [canonicalHeader(name), [value]] as const)
    .filter(([name]) => name !== 'Host')
    .sort(([a], [b]) => (a < b ? -1 : 1));
  const host = headerOf(request, 'host') ?? '';
  const headers = Object.fromEntries(sent);
  const all = { path, host, method, proto: 'HTTP/1.1', headers, ...settings };
  const body = JSON.stringify(all, undefined, 1).replace(/[<>&]/g, (c) => goJson(c).slice(1, -1));
  return { ...json(200, body, askedHeaders(request)), stdout, delayUs: Math.max(0, delayUs) };
}

/**
 * Answers with the request and its own Pod as JSON.
 * Models: sigs.k8s.io/gateway-api conformance/echo-basic
 */
export const echoBasic: Model<Settings | undefined> = {
  start({ env }, host) {
    const other = Object.entries(OTHER_SERVERS).find(([name]) => env[name]);
    if (other) {
      const sockets = other[1].map((port) => ({ port, protocol: 'tcp' as const }));
      const notModelled = `${other[0]} of echo-basic: it answers nothing`;
      return bind(host, { onTerm: GO_DEFAULT, notModelled, server: { model: 'server', sockets } });
    }
    const httpPort = env['HTTP_PORT'] || '3000';
    const h2cPort = env['H2C_PORT'] || '3001';
    const [http, h2c] = [socketOf(httpPort), socketOf(h2cPort)];
    if (!http || !h2c) return unmodelled(`the ports ${httpPort} and ${h2cPort} of echo-basic`);
    const config: Settings = {
      httpPort,
      namespace: env['NAMESPACE'] ?? '',
      ingress: env['INGRESS_NAME'] ?? '',
      service: env['SERVICE_NAME'] ?? '',
      pod: env['POD_NAME'] ?? '',
    };
    return bind(host, {
      stdout: `Starting server, listening on port ${httpPort} (http)\nStarting server, listening on port ${h2cPort} (h2c)\n`,
      onTerm: GO_DEFAULT,
      ...(env['TLS_SERVER_CERT'] && { notModelled: 'the HTTPS port of echo-basic' }),
      server: { model: 'echo-basic', sockets: [http, h2c], config },
    });
  },
  respond(request, { config, sockets }) {
    const bad = goBadRequest(request);
    if (bad) return bad;
    if (request.port !== sockets[0]!.port) return goText('Expected h2c request', 400);
    const [path] = splitTarget(request.path);
    if (path === '/health') return { ...goText('OK'), cacheable: true };
    if (path.startsWith('/status/'))
      return text('', Number(/^\/status\/([2-9]\d\d)$/.exec(request.path)?.[1] ?? 400));
    if (path === '/ws' || path.startsWith('/retry/'))
      return text(`not modelled: ${path} of echo-basic\n`, 501);
    return echo(request, config!);
  },
};
