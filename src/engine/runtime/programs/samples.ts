import { rfc3339Micro } from '../../sim/rfc3339.ts';
import { SECOND } from '../../sim/time.ts';
import { parseImageName } from '../images/imageName.ts';
import { decodePercent, splitTarget } from '../../network/sockets/requestTarget.ts';
import {
  bind,
  failure,
  flagOf,
  GO_DEFAULT,
  GRACEFUL,
  headerOf,
  logTime,
  parameterOf,
  rawRequest,
  requestLine,
  socketOf,
  text,
} from './common.ts';
import type { Command, Launch, Model, ProgramHost, Reply, ServerRequest } from './Program.ts';
import { atListenAddresses } from './listenAddresses.ts';
import { builtPage } from './builtPage.ts';

interface SampleConfig {
  readonly argv: readonly string[];
  readonly requests: number;
}

/** What a sample's reply can depend on. */
interface Context extends ServerRequest, SampleConfig {
  readonly host: ProgramHost;
  readonly hostname: string;
  readonly env: Command['env'];
  readonly tag: string;
  readonly uptimeUs: number;
}

/** A small HTTP server of a tutorial. */
interface Sample {
  /** Returns the address that replaces the image's first port. */
  readonly address?: (command: Command) => string | undefined;
  /** All of its flags, where they are known. */
  readonly flags?: readonly string[];
  readonly greeting?: (port: number, host: ProgramHost) => string;
  /** Is undefined for Node and Python, which ignore SIGTERM as process 1. */
  readonly onTerm?: Launch['onTerm'];
  /** Counts its requests. */
  readonly counts?: true;
  readonly reply: (context: Context) => Reply | string;
}

const isoTime = (now: number): string => `${rfc3339Micro(now).slice(0, -4)}Z`;
const json = (value: unknown): string => `${JSON.stringify(value, undefined, 2)}\n`;
const fromPortVariable = ({ env }: Command): string | undefined => env['PORT'];

/** Handles `/status/CODE` and `/delay/SECONDS`. */
function testPath(c: Context, body: string): Reply {
  const status = /^\/status\/([2-5]\d\d)$/.exec(c.path)?.[1];
  if (status) return text('', Number(status));
  const seconds = Number(/^\/delay\/(\d+)$/.exec(c.path)?.[1] ?? 0);
  return { ...text(body), delayUs: Math.min(seconds, 10) * SECOND };
}

function kubia(c: Context): Reply {
  const isVersioned = /^v\d$/.test(c.tag);
  const isUnhealthy = c.host.image.model === 'kubia-unhealthy' && c.requests > 5;
  const stdout = `Received request from ::ffff:${c.from}\n`;
  if (isUnhealthy) return { ...text("I'm not well. Please restart me!", 500), stdout };
  if (c.tag === 'v3' && c.requests >= 5) {
    return {
      ...text(`Some internal error has occurred! This is pod ${c.hostname}\n`, 500),
      stdout,
    };
  }
  const start = isVersioned ? `This is ${c.tag} running in pod` : "You've hit";
  return { ...text(`${start} ${c.hostname}\n`), stdout };
}

/** Returns the reply of the documentation's liveness example: healthy for ten seconds. */
export function livenessReply(path: string, uptimeUs: number): Reply {
  if (path === '/started') return text(`${uptimeUs / SECOND}s`);
  if (splitTarget(path)[0] === '/redirect') {
    const headers = { Location: decodePercent(parameterOf(path, 'loc') ?? '') || '/' };
    const body = `<a href="${headers.Location}">Found</a>.\n\n`;
    return { response: { status: 302, server: '', body, headers } };
  }
  if (path !== '/healthz') return text('404 page not found\n', 404);
  return uptimeUs > 10 * SECOND ? text(`error: ${uptimeUs / SECOND}`, 500) : text('ok');
}

const KUBIA: Sample = { greeting: () => 'Kubia server starting...', counts: true, reply: kubia };

const SAMPLES: Readonly<Record<string, Sample>> = {
  whoami: {
    address: ({ argv, env }) => flagOf(argv, 'port') ?? env['WHOAMI_PORT_NUMBER'],
    greeting: (port, { now }) => `${logTime(now)} Starting up on port ${port}`,
    onTerm: GO_DEFAULT,
    reply(c) {
      const name = flagOf(c.argv, 'name') ?? c.env['WHOAMI_NAME'];
      return `${name ? `Name: ${name}\n` : ''}Hostname: ${c.hostname}\nIP: 127.0.0.1\nIP: ${c.host.ip}\nRemoteAddr: ${c.from}\n${rawRequest(c)}`;
    },
  },
  bootcamp: {
    greeting: (_, { now, hostname }) =>
      `Kubernetes Bootcamp App Started At: ${isoTime(now)} | Running On:  ${hostname} \n`,
    counts: true,
    reply: (c) => ({
      ...text(`Hello Kubernetes bootcamp! | Running on: ${c.hostname} | v=${c.tag.slice(1)}\n`),
      stdout: `Running On: ${c.hostname} | Total Requests: ${c.requests} | App Uptime: ${(c.uptimeUs / SECOND).toFixed(3)} seconds | Log Time: ${isoTime(c.host.now)}\n`,
    }),
  },
  'hello-app': {
    address: fromPortVariable,
    greeting: (port, { now }) => `${logTime(now)} Server listening on port ${port}`,
    onTerm: GO_DEFAULT,
    reply: (c) => ({
      ...text(`Hello, world!\nVersion: ${c.tag}.0\nHostname: ${c.hostname}\n`),
      stdout: `${logTime(c.host.now)} Serving request: ${c.path}\n`,
    }),
  },
  'http-echo': {
    flags: ['listen', 'text', 'status-code', 'version'],
    address: ({ argv }) => flagOf(argv, 'listen'),
    greeting: (port, { now }) => `${logTime(now)} [INFO] server is listening on :${port}`,
    onTerm: GO_DEFAULT,
    reply(c) {
      if (c.path === '/health') return '{"status":"ok"}\n';
      const status = Number(flagOf(c.argv, 'status-code')) || 200;
      return {
        ...text(`${flagOf(c.argv, 'text') ?? c.env['ECHO_TEXT'] ?? 'hello-world'}\n`, status),
        stdout: `${logTime(c.host.now)} ${headerOf(c, 'host')} ${c.from} "${requestLine(c)}" ${status}\n`,
      };
    },
  },
  'echo-server': {
    address: fromPortVariable,
    greeting: (port) => `Echo server listening on port ${port}.`,
    onTerm: GO_DEFAULT,
    reply: (c) => `Request served by ${c.hostname}\n\n${rawRequest(c)}`,
  },
  echoserver: {
    onTerm: GRACEFUL,
    reply(c) {
      const headers = Object.entries(c.headers).map(([k, v]) => `\t${k.toLowerCase()}=${v}\n`);
      return `Hostname: ${c.hostname}\n\nRequest Information:\n\tclient_address=${c.from}\n\tmethod=${c.method ?? 'GET'}\n\treal path=${c.path}\n\nRequest Headers:\n${headers.join('')}`;
    },
  },
  httpbin: {
    address: ({ argv, env }) => flagOf(argv, 'b', 'port') ?? env['PORT'],
    onTerm: GRACEFUL,
    reply(c) {
      const { headers, from: origin, path } = c;
      if (path === '/ip') return json({ origin });
      if (path === '/headers') return json({ headers });
      return testPath(c, json({ headers, origin, url: `http://${headerOf(c, 'host')}${path}` }));
    },
  },
  'hello-kubernetes': {
    address: fromPortVariable,
    reply: (c) => `<h1>${c.env['MESSAGE'] ?? 'Hello world!'}</h1>\n<p>pod: ${c.hostname}</p>\n`,
  },
  'webapp-color': {
    reply(c) {
      const color = flagOf(c.argv, 'color') ?? c.env['APP_COLOR'] ?? 'blue';
      return `<body style="background: ${color};">\n<h1>Hello from ${c.hostname}!</h1>\n</body>\n`;
    },
  },
  'nginx-hello': {
    onTerm: GRACEFUL,
    reply: (c) =>
      `Server address: ${c.host.ip}:${c.port}\nServer name: ${c.hostname}\nURI: ${c.path}\n`,
  },
  multitool: {
    address: ({ env }) => env['HTTP_PORT'],
    onTerm: GRACEFUL,
    reply: (c) => `Network MultiTool (with NGINX) - ${c.hostname} - ${c.host.ip}\n`,
  },
  'hpa-example': {
    onTerm: GRACEFUL,
    reply: (c) => (/^\/(index\.php)?$/.test(splitTarget(c.path)[0]) ? 'OK!' : text('', 404)),
  },
  defaultbackend: {
    onTerm: GRACEFUL,
    reply: (c) => (c.path === '/healthz' ? 'ok' : text('default backend - 404', 404)),
  },
  tomcat: {
    onTerm: { ...GRACEFUL, code: 143 },
    reply: (c) =>
      /^([67]|8\.0)\b/.test(c.tag) || !c.host.isPristine('/usr/local/tomcat/webapps')
        ? `Apache Tomcat. Its web applications are not modelled.\n${builtPage(c.host) ?? ''}`
        : text('<h1>HTTP Status 404 – Not Found</h1>\n', 404),
  },
  kubia: KUBIA,
  'kubia-unhealthy': KUBIA,
  liveness: { onTerm: GO_DEFAULT, reply: (c) => livenessReply(c.path, c.uptimeUs) },
  'node-hello': { reply: () => 'Hello Kubernetes!' },
  'hello-go': { onTerm: GRACEFUL, reply: () => '{"message":"Hello"}\n' },
  'serve-hostname': { onTerm: GO_DEFAULT, reply: (c) => c.hostname },
  'hostname-line': { onTerm: GRACEFUL, reply: (c) => `${c.hostname}\n` },
  httpenv: { onTerm: GO_DEFAULT, reply: (c) => JSON.stringify(c.env) },
};

/** Go stops reading flags at the first operand. */
function unknownFlag(argv: readonly string[], flags: readonly string[]): string | undefined {
  for (let i = 1; i < argv.length; i += argv[i]!.includes('=') ? 1 : 2) {
    const name = /^--?([^=-][^=]*)/.exec(argv[i]!)?.[1];
    if (name === undefined || !flags.includes(name)) return name;
  }
  return undefined;
}

function modelOf(model: string, sample: Sample): Model<SampleConfig> {
  return {
    start(command, host) {
      const unknown = sample.flags && unknownFlag(command.argv, sample.flags);
      if (unknown)
        return failure(
          `flag provided but not defined: -${unknown}`,
          { is: 'argumentInvalid', argument: `-${unknown}` },
          2,
        );
      const { sockets } = host.image;
      const [usual, ...others] = typeof sockets === 'object' ? sockets : [];
      const address = sample.address?.(command);
      const socket = address ? socketOf(address) : usual;
      if (!socket)
        return failure(`listen tcp: address ${address}: invalid port`, {
          is: 'addressInvalid',
          address: address ?? '',
        });
      const config = { argv: command.argv, requests: 0 };
      return bind(host, {
        server: { model, sockets: atListenAddresses([socket, ...others], command, host), config },
        ...(sample.greeting && { stdout: `${sample.greeting(socket.port, host)}\n` }),
        ...(sample.onTerm && { onTerm: sample.onTerm }),
      });
    },
    respond(request, server, host) {
      const { argv = [], requests = 0 } = server.config ?? {};
      const config = { argv, requests: requests + 1 };
      const { hostname, spec, now } = host;
      const { tag } = parseImageName(spec.image);
      const about = { host, hostname, env: spec.env, tag, uptimeUs: now - server.startedAt };
      const reply = sample.reply({ ...request, ...config, ...about });
      if (typeof reply === 'string') return { ...text(reply), cacheable: true };
      return sample.counts ? { ...reply, config } : reply;
    },
  };
}

/** The servers of tutorials, by the `model` of their images. Their pages are shortened. */
export const SAMPLE_MODELS = Object.fromEntries(
  Object.entries(SAMPLES).map(([name, sample]) => [name, modelOf(name, sample)]),
);
