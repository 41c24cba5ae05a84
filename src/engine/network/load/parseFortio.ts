import { goDuration } from '../../go/duration.ts';
import type { BadCommand } from '../client/NetRequest.ts';
import type { HttpRequestLine } from '../sockets/PodServers.ts';

/** The parsed command line of `fortio load`. */
export interface LoadRequest {
  readonly url: string;
  readonly host: string;
  readonly port: number;
  readonly path: string;
  /** Replaces the headers that fortio sends. */
  readonly line?: Pick<HttpRequestLine, 'headers' | 'tls' | 'serverName'>;
  /** Requests per second over all connections; 0 for no limit. */
  readonly qps: number;
  readonly connections: number;
  readonly durationUs: number;
  /** `-n`: the number of requests, which replaces the duration. */
  readonly calls?: number;
  readonly keepAlive: boolean;
}

/** Flags with their defaults. Models: fortio.org/fortio/cli */
const DEFAULTS: Readonly<Record<string, string>> = {
  qps: '8',
  c: '4',
  t: '5s',
  n: '0',
  keepalive: 'true',
  quiet: 'false',
  loglevel: 'info',
};

const CONNECTIONS_MAX = 1000;

function bad(text: string): BadCommand {
  return { kind: 'bad', text, exit: 1 };
}

/** Reads the command line of `fortio`, whose flags follow Go's rules: `-qps 8`, `-keepalive=false`. */
export function parseFortio(argv: readonly string[]): LoadRequest | BadCommand {
  const [, command, ...words] = argv;
  if (command !== 'load') return bad(`not modelled: fortio ${command ?? ''}`.trim());
  const flags: Record<string, string> = { ...DEFAULTS };
  while (words[0]?.startsWith('-')) {
    const [name = '', value] = words.shift()!.replace(/^--?/, '').split('=');
    if (DEFAULTS[name] === undefined) return bad(`not modelled: fortio -${name}`);
    const isSwitch = name === 'keepalive' || name === 'quiet';
    flags[name] = value ?? (isSwitch ? 'true' : (words.shift() ?? ''));
  }
  for (const name of ['qps', 'c', 'n']) {
    if (!(name === 'qps' ? /^-?\d*\.?\d+$/ : /^-?\d+$/).test(flags[name]!))
      return bad(`invalid value "${flags[name]}" for flag -${name}: parse error`);
  }
  if (Number(flags['c']) > CONNECTIONS_MAX)
    return bad(`not modelled: fortio with more than ${CONNECTIONS_MAX} connections`);
  const url = words[0] ?? '';
  const m = /^(?:http:\/\/)?([^/:]+)(?::(\d+))?(\/.*)?$/.exec(url);
  const durationUs = goDuration(flags['t']!) ?? 0;
  if (!m) return bad('not modelled: fortio without an address over http');
  if (durationUs <= 0) return bad(`not modelled: fortio -t ${flags['t']}`);
  return {
    url,
    host: m[1]!,
    port: Number(m[2] ?? 80),
    path: m[3] ?? '/',
    qps: Math.max(0, Number(flags['qps']) || 0),
    connections: Math.max(1, Math.round(Number(flags['c'])) || 1),
    durationUs,
    ...(Number(flags['n']) > 0 && { calls: Number(flags['n']) }),
    keepAlive: /^(1|t|true)$/i.test(flags['keepalive']!),
  };
}
