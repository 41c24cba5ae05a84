import { goJson } from '../../go/json/goJson.ts';
import { isRaw } from '../../network/sockets/PodServers.ts';
import { badRequest, failure, klogLine, unmodelled } from './common.ts';
import type { ProgramHost, Reply, ServerRequest, Start } from './Program.ts';
import { parseFlags } from '../../go/flags.ts';
import { flagType, flagValues } from './goFlags.ts';

const BAD_REQUEST =
  'HTTP/1.1 400 Bad Request\r\nContent-Type: text/plain; charset=utf-8\r\nConnection: close\r\n\r\n400 Bad Request';

/** The default of a flag, which also gives its type. */
type FlagValue = string | number | boolean;

/** The flags of klog, which every sub-command of agnhost has. */
const LOG_DEFAULTS = Object.fromEntries(
  ['v', 'vmodule', 'log-flush-frequency'].map((name) => [name, '']),
);

const HTML_START =
  /^\s*<(?:!DOCTYPE HTML|HTML|HEAD|SCRIPT|IFRAME|H1|DIV|FONT|TABLE|A|STYLE|TITLE|B|BODY|BR|P|!--)[ >]/i;

/** Returns the type that Go's HTTP server gives to a text. Models: net/http DetectContentType */
function contentType(body: string): string {
  const kind = HTML_START.test(body) ? 'html' : /^\s*<\?xml/.test(body) ? 'xml' : 'plain';
  return `text/${kind}; charset=utf-8`;
}

/** Returns a response of Go's HTTP server with a text. */
export function goText(body: string, status = 200, headers: Record<string, string> = {}): Reply {
  const type = body !== '' && { 'Content-Type': contentType(body) };
  return { response: { status, server: '', body, headers: { ...type, ...headers } } };
}

/** Returns a response with JSON for which no content type is set. */
export function goJsonText(value: object): Reply {
  return goText(goJson(value));
}

/** Returns the reply of Go's HTTP server to text that is no whole request; undefined for a request. */
export function goBadRequest(request: ServerRequest): Reply | undefined {
  return isRaw(request) ? badRequest(request, BAD_REQUEST) : undefined;
}

/** Returns a client's `address:port`. The kubelet's port is not known. */
export function remoteAddress({ from, fromPort = 32_768 }: ServerRequest): string {
  return `${from}:${fromPort}`;
}

/** Returns a line that agnhost writes with Go's package log. */
export function agnhostLog({ now }: ProgramHost, message: string): string {
  return klogLine(now, 'log.go:245', message);
}

/** Parses the flags of a sub-command of agnhost that takes no operands, or returns its failure. */
export function parseAgnhostFlags<F extends Record<string, FlagValue>>(
  command: string,
  args: readonly string[],
  defaults: F,
): { readonly flags: F } | Start {
  const all: Record<string, FlagValue> = { ...LOG_DEFAULTS, ...defaults };
  const parsed = parseFlags(args, {
    typeOf: (name) => flagType(all, name),
    shorthands: { v: 'v' },
  });
  if ('error' in parsed) return failure(`Error: ${parsed.error}`, { is: 'argumentInvalid' });
  const [operand] = parsed.operands;
  if (operand !== undefined)
    return failure(`Error: unknown command "${operand}" for "app ${command}"`, {
      is: 'argumentInvalid',
      argument: operand,
    });
  return { flags: { ...defaults, ...flagValues(all, parsed.flags) } };
}

/** Returns the failure of a server that cannot listen on a port of that number. */
export function badPort(host: ProgramHost, port: number): Start | undefined {
  if (port > 0 && port < 65_536) return undefined;
  if (port === 0) return unmodelled('a random port');
  return {
    stderr: agnhostLog(host, `listen tcp: address ${port}: invalid port`),
    exit: 1,
    failure: { is: 'argumentInvalid' },
  };
}
