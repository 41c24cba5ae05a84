import { goDuration } from '../../go/duration.ts';
import { hash32 } from '../../network/netfilter/ipvsHash.ts';
import { isRaw } from '../../network/sockets/PodServers.ts';
import { SECOND } from '../../sim/time.ts';
import { splitTarget } from '../../network/sockets/requestTarget.ts';
import {
  bind,
  flagOf,
  GRACEFUL,
  headerOf,
  parameterOf,
  socketOf,
  text,
  unmodelled,
} from './common.ts';
import { goBadRequest, goText } from './goServer.ts';
import type { Model, Reply, ServerRequest } from './Program.ts';

/** Its servers with their default ports. Each has the flag `-NAME-port`. */
const DEFAULT_PORTS = { tcp: '8078', udp: '8078', grpc: '8079', redirect: '8081', http: '8080' };

type Ports = Readonly<Partial<Record<keyof typeof DEFAULT_PORTS, number>>>;

/** `-max-echo-delay` and `-maxpayloadsizekb`. */
const DELAY_MAX_US = 1.5 * SECOND;
const SIZE_MAX = 256 * 1024;

/** Parameters of the echo server that are not modelled, and its other pages. */
const UNMODELLED = /^\/(fortio|debug)(\/|\?|$)|[?&](header|close|gzip)=/;

/** Returns a parameter that is one value, or several with their percentages: `503:10,404:5`. */
function choose(target: string, name: string, now: number): string | undefined {
  const given = parameterOf(target, name);
  if (!given?.includes(':')) return given;
  let rest = (hash32(`${name} ${now}`, 0) % 10_000) / 100;
  for (const [value, percent = ''] of given.split(',').map((entry) => entry.split(':'))) {
    rest -= Number.parseFloat(percent);
    if (rest < 0) return value;
  }
  return undefined;
}

function echo({ path, body = '' }: ServerRequest, now: number): Reply {
  const unknown = UNMODELLED.exec(path);
  if (unknown) {
    const feature = `fortio server ${unknown[3] ? `?${unknown[3]}` : splitTarget(path)[0]}`;
    return { ...goText(`not modelled: ${feature}\n`, 501), notModelled: feature };
  }
  const status = choose(path, 'status', now) || '200';
  const size = choose(path, 'size', now) ?? '';
  const delayUs = goDuration(choose(path, 'delay', now) || '0') ?? 0;
  const answer = /^\d+$/.test(size) ? 'x'.repeat(Math.min(Number(size), SIZE_MAX)) : body;
  return {
    ...goText(answer, /^[1-9]\d\d$/.test(status) ? Number(status) : 400),
    delayUs: Math.min(Math.max(0, delayUs), DELAY_MAX_US),
  };
}

/** The echo servers of `fortio server`; its config has their ports. Models: fortio.org/fortio/fhttp EchoHandler */
export const fortioServer: Model<Ports> = {
  start({ argv }, host) {
    const other = argv
      .slice(2)
      .find((word) => /^-(?!-?(tcp|udp|grpc|redirect|http)-port\b)/.test(word));
    if (argv[1] !== 'server' || other) return unmodelled(`fortio ${other ?? argv[1]}`);
    const servers = Object.entries(DEFAULT_PORTS).flatMap(([name, usual]) => {
      const socket = socketOf(flagOf(argv, `${name}-port`) ?? usual);
      return socket ? [{ name, socket }] : [];
    });
    const config: Ports = Object.fromEntries(
      servers.map(({ name, socket }) => [name, socket.port]),
    );
    const sockets = servers.filter(({ name }) => name !== 'udp').map(({ socket }) => socket);
    const lines = servers.map(
      ({ name, socket }) => `Fortio ${name} server listening on [::]:${socket.port}\n`,
    );
    return bind(host, {
      stderr: `${lines.join('')}Its further log is not modelled.\n`,
      onTerm: GRACEFUL,
      server: { model: 'fortio', sockets, udpPorts: config.udp ? [config.udp] : [], config },
    });
  },
  respond(request, { config }, { now }) {
    const { port, path, body = '' } = request;
    if (port === config!.tcp && isRaw(request))
      return { response: { status: 0, server: '', body, staysOpen: true } };
    if (port === config!.tcp || port === config!.grpc) return text('', 0);
    const Location = `https://${headerOf(request, 'host')}${path}`;
    const isRedirect = port === config!.redirect;
    return (
      goBadRequest(request) ?? (isRedirect ? goText('', 303, { Location }) : echo(request, now))
    );
  },
  answerDatagram: ({ body = '' }) => text(body, 0),
  grpcHealth: ({ port }, { config }) => (port === config!.grpc ? 'SERVING' : undefined),
};
