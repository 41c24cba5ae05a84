import { baseName } from '../../shell/paths.ts';
import { NotModelled, ToolError } from '../../shell/ToolError.ts';
import type { BadCommand, LookupRequest, NetRequest } from './NetRequest.ts';
import { parseFetch } from './parseFetch.ts';
import { parseLookup } from './parseLookup.ts';
import { ipv4Number } from '../../go/ip.ts';

function withoutFiles(): never {
  throw new NotModelled('with data from a file');
}

function overUdp(r: LookupRequest): LookupRequest {
  if (r.tcp) throw new NotModelled('over TCP, except in a container');
  if (r.server !== '' && ipv4Number(r.server) < 0)
    throw new NotModelled('with the name of a server, except in a container');
  return r;
}

function parse(name: string, args: readonly string[]): NetRequest {
  if (name === 'busybox') {
    const [applet = '', ...rest] = args;
    return applet === 'nslookup' ? overUdp(parseLookup(name, rest)) : parse(applet, rest);
  }
  if (name === 'nslookup' || name === 'dig') return overUdp(parseLookup(name, args));
  if (name !== 'curl' && name !== 'wget') throw new NotModelled('as a client');
  const { requests, retry } = parseFetch(name, args, withoutFiles);
  if (requests.length > 1) throw new NotModelled('with several URLs');
  if (retry?.times) throw new NotModelled('--retry');
  return requests[0]!;
}

/** Parses the command line of a `traffic` command, which sends one request without a process. */
export function parseCommand([program = '', ...args]: readonly string[]): NetRequest | BadCommand {
  try {
    return parse(baseName(program), args);
  } catch (error) {
    if (!(error instanceof ToolError)) throw error;
    const text =
      error instanceof NotModelled
        ? `not modelled: ${program} ${error.feature}`
        : `${program}: ${error.message}`;
    return { kind: 'bad', text, exit: error.code };
  }
}
