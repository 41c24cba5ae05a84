import { goDuration } from '../../go/duration.ts';
import { reasonPhrase } from '../../network/sockets/reasonPhrase.ts';
import { rfc3339Micro } from '../../sim/rfc3339.ts';
import { SECOND } from '../../sim/time.ts';
import { splitTarget } from '../../network/sockets/requestTarget.ts';
import { bind, headerOf, parameterOf, text } from './common.ts';
import {
  agnhostLog,
  badPort,
  goBadRequest,
  goJsonText,
  goText,
  parseAgnhostFlags,
  remoteAddress,
} from './goServer.ts';
import { netexecDial } from './netexecDial.ts';
import type { Model, ProgramHost, Reply, ServerRequest } from './Program.ts';
import { isDottedQuad } from '../../go/ip.ts';

const FLAGS = {
  'http-port': 8080,
  'udp-port': 8081,
  'sctp-port': -1,
  'tls-cert-file': '',
  'tls-private-key-file': '',
  'http-override': '',
  'udp-listen-addresses': '',
  'delay-shutdown': 0,
};

interface NetexecConfig {
  /** The target that replaces that of every request. */
  readonly override?: string;
  /** The addresses of its UDP sockets; empty for all. */
  readonly udpAddresses?: readonly string[];
  /** Without a UDP server it never reports itself healthy. */
  readonly isUnready?: boolean;
  readonly delaySeconds?: number;
  readonly isStopping?: boolean;
}

/** A request with what its handler needs. */
interface Call {
  readonly request: ServerRequest;
  readonly config: NetexecConfig;
  readonly host: ProgramHost;
  readonly uptimeUs: number;
  /** Returns a parameter of the query or of a form, or ''. */
  readonly value: (name: string) => string;
}

/** Returns the reply to a parameter `code` that is no number. */
function badCode(code: string, range = ''): Reply | undefined {
  if (/^([-+]?\d+)?$/.test(code)) return undefined;
  return goText(
    `argument 'code' must be an integer ${range}or empty, got ${JSON.stringify(code)}\n`,
  );
}

/** Go's server panics at a status without three digits, and closes the connection. */
function withStatus(code: string, usual: number, reply: (status: number) => Reply): Reply {
  const status = code === '' ? usual : Number(code);
  return badCode(code) ?? (status >= 100 && status < 1000 ? reply(status) : text('', 0));
}

function header({ request, value }: Call): Reply {
  const key = value('key').toLowerCase();
  if (key !== '') return goText(key === 'host' ? '' : (headerOf(request, key) ?? ''));
  const fields = Object.entries(request.headers).filter(([name]) => name !== 'Host');
  fields.sort(([a], [b]) => (a < b ? -1 : 1));
  return goJsonText(Object.fromEntries(fields.map(([name, own]) => [name, [own]])));
}

function exit({ value }: Call): Reply {
  for (const name of ['timeout', 'wait']) {
    if (goDuration(value(name) || '0') !== undefined) continue;
    const given = JSON.stringify(value(name));
    return goText(`argument '${name}' must be a valid golang duration or empty, got ${given}\n`);
  }
  const isGraceful = goDuration(value('timeout') || '0') !== 0;
  const delayUs = Math.max(0, goDuration(value('wait') || '0')!);
  const reply = { ...text('', isGraceful ? 200 : 0), exit: Number(value('code')) & 255, delayUs };
  return badCode(value('code'), '[0-127] ') ?? reply;
}

function redirect({ request: { method = 'GET' }, value }: Call): Reply {
  const given = value('location');
  const Location = /^(\w+:)?\//.test(given) ? given : `/${given}`;
  return withStatus(value('code'), 302, (status) => {
    const link = `<a href="${Location.replaceAll('&', '&amp;')}">${reasonPhrase(status, '')}</a>.\n\n`;
    const type = { 'Content-Type': 'text/html; charset=utf-8' };
    return method === 'GET'
      ? goText(link, status, { ...type, Location })
      : goText('', status, { Location });
  });
}

function shell({ request: { ran }, value }: Call): Reply {
  if (!ran) return { run: ['/bin/sh', '-c', value('shellCommand') || value('cmd')] };
  const { output, exitCode } = ran;
  return goJsonText({
    ...(exitCode && { error: `exit status ${exitCode}` }),
    ...(output && { output }),
  });
}

function now({ host, uptimeUs }: Call): Reply {
  const time = rfc3339Micro(host.now).slice(0, -1).replace('T', ' ');
  return goText(`NOW: ${time} +0000 UTC m=+${(uptimeUs / SECOND).toFixed(9)}`);
}

/** The handlers by path, each with the parameters that its line in the log shows. */
const ROUTES = new Map<string, readonly [handle: (call: Call) => Reply, logged?: string]>([
  ['/clientip', [({ request }) => goText(remoteAddress(request))]],
  ['/serverport', [({ request }) => goText(String(request.port))]],
  ['/header', [header]],
  ['/dial', [({ request }) => netexecDial(request), 'host protocol port request tries']],
  [
    '/echo',
    [({ value }) => withStatus(value('code'), 200, (s) => goText(value('msg'), s)), 'msg code'],
  ],
  ['/exit', [exit, 'code timeout wait']],
  ['/healthz', [({ config }) => goText('', config.isUnready ? 412 : 200)]],
  [
    '/readyz',
    [
      ({ config }) =>
        config.isStopping
          ? goText('shutting down', 503)
          : config.isUnready
            ? goText('', 412)
            : goText('ok'),
    ],
  ],
  ['/hostname', [({ host }) => goText(host.hostname)]],
  ['/hostName', [({ host }) => goText(host.hostname)]],
  ['/redirect', [redirect]],
  ['/shell', [shell, 'cmd']],
  ['/shutdown', [() => ({ ...text('', 0), exit: 0 })]],
  [
    '/upload',
    [() => ({ ...goText('not modelled: /upload\n', 501), notModelled: 'agnhost netexec /upload' })],
  ],
]);

/** Returns the answer to a command over UDP, if any, and its line for the log. */
function udpCommand(
  request: ServerRequest,
  host: ProgramHost,
): readonly [string | undefined, string] {
  const command = (request.body ?? '').trim().toLowerCase();
  const client = remoteAddress(request);
  if (command === 'hostname') return [host.hostname, 'Sending udp hostName response'];
  if (command === 'clientip') return [client, `Sending clientip back to UDP client ${client}`];
  if (command === 'serverport')
    return [String(request.port), `Sending server port to UDP client ${request.port}`];
  if (command.startsWith('echo '))
    return [command.slice(5), `Echoing ${command.slice(5)} to UDP client ${client}`];
  return [undefined, command && `Unknown UDP command received from ${client}: ${command}`];
}

/** Serves the host name and client address over HTTP and UDP, and calls other servers. Models: test/images/agnhost/netexec */
export const agnhostNetexec: Model<NetexecConfig> = {
  knowsTls: true,
  start({ argv }, host) {
    const parsed = parseAgnhostFlags('netexec', argv, FLAGS);
    if (!('flags' in parsed)) return parsed;
    const { flags } = parsed;
    const { 'http-port': port, 'udp-port': udpPort, 'delay-shutdown': delaySeconds } = flags;
    const udpPorts = udpPort === -1 ? [] : [udpPort];
    const udpAddresses = [...new Set(flags['udp-listen-addresses'].match(/[^,]+/g))].sort();
    const invalid = udpAddresses.find((address) => !isDottedQuad(address));
    if (invalid !== undefined && udpPort !== -1)
      return {
        stderr: agnhostLog(host, `parseAddress: invalid address ${invalid}`),
        exit: 1,
        failure: { is: 'argumentInvalid' },
      };
    const hasSctp = flags['sctp-port'] !== -1;
    const isUnready = udpPort === -1 && !hasSctp;
    const config = { override: flags['http-override'], udpAddresses, isUnready, delaySeconds };
    const addresses = udpAddresses.length > 0 ? udpAddresses : [''];
    const lines = [
      `Started HTTP server on port ${port}`,
      ...udpPorts.flatMap(() => addresses.map((a) => `Started UDP server on port ${a} ${udpPort}`)),
    ];
    const sockets = [flags['tls-cert-file'] ? { port, protocol: 'tls' as const } : { port }];
    return (
      [port, ...udpPorts].map((p) => badPort(host, p)).find(Boolean) ??
      bind(host, {
        ...(hasSctp && { notModelled: 'agnhost netexec: SCTP' }),
        stderr: lines.map((line) => agnhostLog(host, line)).join(''),
        onTerm: { us: Math.max(0, delaySeconds) * SECOND, code: 0 },
        server: { model: 'agnhost-netexec', sockets, udpPorts, config },
      })
    );
  },
  respond(given, { config = {}, startedAt }, host) {
    const bad = goBadRequest(given);
    if (bad) return bad;
    const request = config.override ? { ...given, path: config.override, body: '' } : given;
    const isForm = headerOf(request, 'content-type') === 'application/x-www-form-urlencoded';
    const form = isForm ? `?${request.body ?? ''}` : '';
    const value = (name: string): string =>
      parameterOf(form, name) ?? parameterOf(request.path, name) ?? '';
    const [path] = splitTarget(request.path);
    const [handle = now, logged] = ROUTES.get(path) ?? [];
    const reply = handle({ request, config, host, uptimeUs: host.now - startedAt, value });
    if (request.dialled || request.ran) return reply;
    const query = logged?.split(' ').map((name) => `${name}=${value(name)}`);
    const line = `GET ${handle === now ? '/' : path}${query ? `?${query.join('&')}` : ''}`;
    return { ...reply, stderr: agnhostLog(host, line) };
  },
  answerDatagram(request, { config }, host) {
    const { udpAddresses = [] } = config!;
    const isBound = udpAddresses.some((address) => address === request.to || address === '0.0.0.0');
    if (udpAddresses.length > 0 && !isBound) return undefined;
    const [answer, line] = udpCommand(request, host);
    return { ...(answer !== undefined && text(answer, 0)), stderr: line && agnhostLog(host, line) };
  },
  onStop({ config }, host) {
    const { delaySeconds = 0 } = config!;
    if (delaySeconds <= 0) return undefined;
    const stderr = agnhostLog(host, `Sleeping ${delaySeconds} seconds before terminating...`);
    return { stderr, config: { ...config, isStopping: true } };
  },
};
