import { baseName } from '../../shell/paths.ts';
import { ToolError } from '../../shell/ToolError.ts';
import type { Socket } from '../images/Image.ts';
import { flagOf, versionOf } from './common.ts';
import { listenValuesInFiles } from './listenFiles.ts';
import type { ListenSetting } from './listenSettings.ts';
import { listenSettings } from './listenSettings.ts';
import type { Command, ProgramHost } from './Program.ts';
import { isDottedQuad } from '../../go/ip.ts';
import { NEWEST } from '../images/imageEnv.ts';

interface Address {
  readonly host?: string;
  readonly port?: number;
}

const LOOPBACK = /^(127\.|localhost$|::1$|_local_$)/;

/** Parses `9100`, `:9100`, `localhost`, `[::1]:9100` or `http://127.0.0.1:2379`. */
function parseAddress(given: string): Address {
  const text = given.trim().replace(/^\w+:\/\/|['"]|[ /].*/g, '');
  if (/^\d+$/.test(text)) return { port: Number(text) };
  const [, host = text, port] = /^(\[.*\]|[^:]*):(\d+)$/.exec(text) ?? [];
  return { host: host.replace(/^\[|\]$/g, ''), ...(port && { port: Number(port) }) };
}

function valueOf(name: string, { argv, env }: Command): string | undefined {
  // `tcp://` is the value that the kubelet sets for a Service of the same name.
  if (name.startsWith('$')) return env[name.slice(1)]?.replace(/^tcp:.*/, '') || undefined;
  return flagOf(argv, name) ?? argv.find((w) => w.startsWith(`${name}=`))?.slice(name.length + 1);
}

/** Returns the addresses that one row of settings gives; undefined when none of them is set. */
function addressesOf(
  { usual, names }: ListenSetting,
  command: Command,
  inFiles: readonly string[],
) {
  const values = [...inFiles, ...names.flatMap((name) => valueOf(name, command) ?? [])];
  if (values.length === 0 && !usual.includes(':')) return undefined;
  let all: readonly Address[] = [usual ? parseAddress(usual) : {}];
  for (const value of values) {
    const given = value.split(',').slice(0, 8).map(parseAddress);
    all =
      given.length === 1
        ? all.map((a) => ({ ...a, ...given[0] }))
        : given.map((a) => ({ ...all[0], ...a }));
  }
  return all;
}

/** Returns what an address restricts a socket to. Throws for one that the Pod does not have. */
function scopeOf({ host = '', port }: Address, { ip, hostname }: ProgramHost): Partial<Socket> {
  if (LOOPBACK.test(host)) return { loopback: true };
  if ((host === ip && ip !== '') || host === hostname) return { ownAddress: true };
  if (host === '0.0.0.0' || !isDottedQuad(host)) return {};
  // A Pod on the host network has the node's addresses.
  if (ip === '') return { ownAddress: true };
  throw new ToolError(`listen tcp ${host}:${port}: bind: cannot assign requested address`, 1, {
    is: 'addressForeign',
    address: host,
  });
}

/** mongod binds the loopback address since 3.6, unless the image's entry point adds an option. */
function withMongoDefault(command: Command, host: ProgramHost): Command {
  const { argv } = command;
  const isBare = baseName(host.spec.command[0] ?? '') === 'mongod';
  if (!isBare || argv.some((word) => word.startsWith('--bind_ip'))) return command;
  if (listenValuesInFiles(command, host).some((value) => /\D/.test(value))) return command;
  const isOld = /^(2\.|3\.[0-4]\.)/.test(versionOf(host, NEWEST.mongo));
  return isOld ? command : { ...command, argv: [...argv, '--bind_ip=127.0.0.1'] };
}

/**
 * Moves a server's sockets to the addresses that its options and variables name.
 * `usual` are its sockets without them. Throws `ToolError`.
 */
export function atListenAddresses(
  usual: readonly Socket[],
  given: Command,
  host: ProgramHost,
): readonly Socket[] {
  const command = withMongoDefault(given, host);
  const names = [baseName(command.argv[0]!), host.image.main, baseName(host.image.repository)];
  const inFiles = listenValuesInFiles(command, host);
  const moved = new Set<Socket | undefined>();
  const opened = new Map<number, Socket>();
  for (const setting of listenSettings(...names)) {
    const addresses = addressesOf(setting, command, inFiles);
    if (!addresses) continue;
    const { port: usualPort } = parseAddress(setting.usual);
    const old =
      usual.find((s) => s.port === usualPort) ?? (usual.length === 1 ? usual[0] : undefined);
    const next = new Map<number, Socket>();
    for (const address of addresses) {
      const port = address.port === usualPort ? (old?.port ?? usualPort) : address.port;
      if (port === undefined || port < 1 || port > 65_535) continue;
      const socket = { port, ...(old?.protocol && { protocol: old.protocol }) };
      const scope = scopeOf({ ...address, port }, host);
      const isBoth = next.has(port) && next.get(port)!.loopback !== scope.loopback;
      next.set(port, isBoth ? socket : { ...socket, ...scope });
    }
    if (usualPort !== undefined || host.image.sockets !== 'declared') moved.add(old);
    for (const [port, socket] of next) opened.set(port, socket);
  }
  if (opened.size === 0) return usual;
  return [...opened.values(), ...usual.filter((s) => !moved.has(s) && !opened.has(s.port))];
}
