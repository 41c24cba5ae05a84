import { isWithin } from '../../shell/paths.ts';
import type { Socket } from '../images/Image.ts';
import { assumedDatabase } from './assumedDatabase.ts';
import { bind, failure, GRACEFUL, text, unmodelled } from './common.ts';
import type { Command, Model, ProgramHost } from './Program.ts';
import { atListenAddresses } from './listenAddresses.ts';
import type { CallSettings } from './standInCalls.ts';
import { readCalls, replyAfterCalls } from './standInCalls.ts';
import { unreadBinding } from './unreadBinding.ts';
import { hasUnknownPorts } from './listenSettings.ts';
import { missingConfig } from './missingConfig.ts';
import { refusedVariable } from './refusedVariable.ts';
import { isNodeAgent } from './standIn.ts';
import { builtPage, placeName } from './builtPage.ts';
import { wordPressDatabase, wordPressReply } from './wordPress.ts';

/** Variables that the kubelet sets for Services. */
const SERVICE_VARIABLE = /_SERVICE_|_PORT_\d+_|=(tcp|udp):/;

/** Returns a container's arguments, variables, and mounted or copied files. */
export function settingsOf({ argv, env }: Command, { spec }: ProgramHost): readonly string[] {
  const variables = Object.entries(env).map((pair) => pair.join('='));
  const files = (spec.mounts ?? []).flatMap(({ files: all = {}, subPath }) =>
    Object.entries(all).flatMap(([path, file]) =>
      subPath === undefined || isWithin(path, subPath) ? file : [],
    ),
  );
  return [
    ...argv.map((word, i) => (/^-[^=]*$/.test(word) ? `${word} ${argv[i + 1] ?? ''}` : word)),
    ...variables.filter((variable) => !SERVICE_VARIABLE.test(variable)),
    ...files.map(({ content }) => (typeof content === 'string' ? content : '')),
    ...Object.values(spec.built?.files ?? {}).map((file) => file?.text ?? ''),
  ];
}

/** Returns the numbers in settings that can be ports. Parts of addresses and versions cannot. */
function portsIn(settings: readonly string[]): readonly number[] {
  const numbers = settings.flatMap(
    (setting) => setting.match(/(?<![\w.])[1-9]\d{1,4}(?!\w|\.\d)/g) ?? [],
  );
  return [...new Set(numbers.map(Number))].filter((port) => port < 65_536);
}

/**
 * Returns the ports of an image's main program. Only its listen addresses are parsed, so a port
 * that the Pod declares counts too when its number occurs in the other settings.
 */
export function socketsOf(command: Command, host: ProgramHost): readonly Socket[] {
  const { image, spec } = host;
  const { sockets = [] } = image;
  const usual = sockets === 'declared' ? spec.ports.map((port) => ({ port })) : sockets;
  const own = atListenAddresses(usual, command, host);
  const others = spec.ports.filter((port) => ![...usual, ...own].some((s) => s.port === port));
  if (others.length === 0) return own;
  const named = portsIn(settingsOf(command, host));
  return [...own, ...others.filter((p) => named.includes(p)).map((port) => ({ port }))];
}

/** A server of the catalogue of which only the ports are modelled. */
export const plainServer: Model<CallSettings> = {
  start(command, host) {
    const { argv } = command;
    const isQuery = /^(--?)?(v|version|h|help)$/i.test(argv[1] ?? '') && argv.length === 2;
    if (isQuery || host.servers.length > 0) return unmodelled(argv.slice(0, 2).join(' '));
    const refusal = missingConfig(command, host) ?? refusedVariable(command, host);
    if (refusal) return refusal;
    const sockets = socketsOf(command, host);
    const settings = settingsOf(command, host);
    const assumedPorts = portsIn(settings).filter((port) => !sockets.some((s) => s.port === port));
    const anyPort = hasUnknownPorts(host.image) && !isNodeAgent(host);
    const ports = sockets.map((s) => s.port).join(', ');
    const config = host.image.callsHosts && readCalls(host, wordPressDatabase(host));
    return bind(host, {
      stdout: `${host.spec.image} is running${ports && ` on port ${ports}`}. Its work and its log are not modelled.\n`,
      onTerm: GRACEFUL,
      server: {
        model: 'server',
        sockets,
        ...(anyPort ? { anyPort } : assumedPorts.length > 0 && { assumedPorts }),
        ...(config && { config }),
      },
      ...unreadBinding([...sockets, ...assumedPorts.map((port) => ({ port }))], settings),
    });
  },
  respond(request, { sockets, config }, host) {
    const socket = sockets.find((s) => s.port === request.port);
    if (socket?.protocol === 'tcp') return assumedDatabase(request) ?? text('', 0);
    const assumed = socket
      ? ''
      : `Port ${request.port} is assumed: the server's configuration is not read.\n`;
    const page = `${host.spec.image} in ${placeName(host)}. Its pages are not modelled.\n${builtPage(host) ?? ''}${assumed}`;
    return wordPressReply(request, config, host) ?? replyAfterCalls(request, config, host, page);
  },
  grpcHealth: () => 'SERVING',
};

/** A client that probes and hooks use to check the container's server: `nodetool status`. */
export const healthCheck: Model = {
  start({ argv }, { servers }) {
    const line = argv.join(' ');
    if (!/status|ping|check|ready|health|drain|hello/i.test(line)) return unmodelled(line);
    if (servers.every((server) => server.phase))
      return failure(`${argv[0]}: Connection refused`, { is: 'serverNotRunning' });
    return { stdout: 'The server is running. Further output is not modelled.\n', exit: 0 };
  },
};
