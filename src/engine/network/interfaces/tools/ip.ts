import { isIPv4 } from '../../../go/ip.ts';
import { NotModelled, ToolError } from '../../../shell/ToolError.ts';
import {
  linkLocalAddress,
  subnetOf,
  ETHERNET,
  TUNNEL,
  TUNNEL_ID,
  TUNNEL_PORT,
} from '../addresses.ts';
import type { Device, Route } from '../NetworkNamespace.ts';
import { isLocal, routeTo } from '../NetworkNamespace.ts';
import type { NamespaceReader, Reading } from './NamespaceReader.ts';

/** An abbreviation means the first word that begins with it. */
const OBJECTS = ['address', 'route', 'neighbor', 'neighbour', 'link'] as const;
const OPTIONS = ['-4', '-oneline', '-brief', '-color', '-details'] as const;

interface IpCall extends Reading {
  readonly options: ReadonlySet<(typeof OPTIONS)[number]>;
  /** The arguments after the object and its command. */
  readonly words: readonly string[];
}

function statusOf({ kind }: Device): readonly [flags: string, qdisc: string, state: string] {
  if (kind === 'loopback') return ['LOOPBACK,UP,LOWER_UP', 'noqueue', 'UNKNOWN'];
  if (kind === 'dummy') return ['BROADCAST,NOARP', 'noop', 'DOWN'];
  return ['BROADCAST,MULTICAST,UP,LOWER_UP', 'noqueue', kind === 'vxlan' ? 'UNKNOWN' : 'UP'];
}

const labelOf = ({ name, peer }: Device): string => (peer ? `${name}@if${peer.index}` : name);

function deviceNamed({ namespace, busybox }: IpCall, name: string | undefined): Device {
  if (name === undefined) throw new ToolError('Command line is not complete.', 255);
  const device = namespace.devices.find((d) => d.name === name);
  if (device) return device;
  throw new ToolError(busybox ? `can't find device '${name}'` : `Device "${name}" does not exist.`);
}

function selectedDevices(call: IpCall): readonly Device[] {
  let { devices } = call.namespace;
  const words = [...call.words];
  for (let word; (word = words.shift()) !== undefined;) {
    if (/^(scope|to|label|group|vrf|primary|permanent|dynamic)$/.test(word))
      throw new NotModelled(`the selector ${word}`);
    const value = /^(dev|type|master)$/.test(word) ? words.shift() : word;
    if (word === 'up') devices = devices.filter((d) => d.kind !== 'dummy');
    else if (word === 'type') devices = devices.filter((d) => d.kind === value);
    else {
      const { name } = deviceNamed(call, value);
      const field = word === 'master' ? word : 'name';
      devices = devices.filter((d) => d[field] === name);
    }
  }
  return devices;
}

function linkLines(d: Device, busybox: boolean, mode: string): readonly string[] {
  const [flags, qdisc, state] = statusOf(d);
  // BusyBox looks for the peer's index in its own namespace.
  const peerFlag = busybox && d.peer && !d.master ? ',M-DOWN' : '';
  const master = d.master ? `master ${d.master} ` : '';
  const details = busybox ? '' : `state ${state} ${mode}group default `;
  const link =
    d.kind === 'loopback'
      ? `loopback ${d.mac} brd ${d.mac}`
      : `ether ${d.mac} brd ff:ff:ff:ff:ff:ff`;
  return [
    `${d.index}: ${labelOf(d)}: <${flags}${peerFlag}> mtu ${d.mtu} qdisc ${qdisc} ${master}${details}${d.kind === 'vxlan' ? '' : 'qlen 1000'}`,
    `    link/${link}${d.peer && !busybox ? ` link-netnsid ${d.peer.namespace}` : ''}`,
  ];
}

function addressLines(
  { kind, name, mac, addresses }: Device,
  onlyIPv4: boolean,
): readonly string[] {
  const isLoopback = kind === 'loopback';
  const lines = addresses.map(({ ip, bits }) => {
    const broadcast = isLoopback || bits === 32 ? '' : `brd ${subnetOf(ip, bits).broadcast} `;
    return `inet ${ip}/${bits} ${broadcast}scope ${isLoopback ? 'host' : 'global'} ${name}`;
  });
  if (onlyIPv4 || kind === 'dummy') return lines;
  return [
    ...lines,
    isLoopback ? 'inet6 ::1/128 scope host ' : `inet6 ${linkLocalAddress(mac)}/64 scope link `,
  ];
}

function briefLine(d: Device, rest: readonly string[]): string {
  return `${labelOf(d).padEnd(16)} ${statusOf(d)[2].padEnd(14)} ${rest.join(' ')} `;
}

function showAddresses(call: IpCall): readonly string[] {
  const { options, busybox } = call;
  const lifetime = '       valid_lft forever preferred_lft forever';
  return selectedDevices(call).flatMap((d) => {
    const lines = addressLines(d, options.has('-4'));
    if (lines.length === 0 && options.has('-4')) return [];
    if (options.has('-brief'))
      return briefLine(
        d,
        lines.map((line) => line.split(' ')[1]!),
      );
    if (options.has('-oneline'))
      return lines.map((line) => `${d.index}: ${d.name}    ${line}\\${lifetime}`);
    const link = linkLines(d, busybox, '').slice(0, options.has('-4') ? 1 : 2);
    return [...link, ...lines.flatMap((line) => [`    ${line}`, lifetime])];
  });
}

function detailLines({ kind, master }: Device, call: IpCall): readonly string[] {
  if (!call.options.has('-details') || kind === 'loopback' || kind === 'ethernet') return [];
  if (master)
    return ['    veth ', '    bridge_slave state forwarding priority 32 cost 2 hairpin on '];
  if (kind !== 'vxlan') return [`    ${kind} `];
  const local = deviceNamed(call, ETHERNET).addresses[0]!.ip;
  return [
    `    vxlan id ${TUNNEL_ID} local ${local} dev ${ETHERNET} srcport 0 0 dstport ${TUNNEL_PORT} nolearning `,
  ];
}

function showLinks(call: IpCall): readonly string[] {
  if (call.options.has('-details')) call.omits('the timers, queues and offloads of a device');
  return selectedDevices(call).flatMap((d) => {
    if (call.options.has('-brief')) return briefLine(d, [d.mac, `<${statusOf(d)[0]}>`]);
    const lines = [...linkLines(d, call.busybox, 'mode DEFAULT '), ...detailLines(d, call)];
    return call.options.has('-oneline') ? lines.join('\\') : lines;
  });
}

/** Applies the selectors `[DESTINATION] [dev NAME]` to lines. A selected device is not printed. */
function selectedLines(call: IpCall, all: readonly string[]): readonly string[] {
  let lines = all;
  const words = [...call.words];
  while (words.length > 0) {
    const word = words.shift()!;
    if (word === 'dev') {
      const part = ` dev ${deviceNamed(call, words.shift()).name} `;
      lines = lines.filter((line) => line.includes(part)).map((line) => line.replace(part, ' '));
    } else if (word === 'default' || isIPv4(word.split('/')[0]!)) {
      lines = lines.filter((line) =>
        line.startsWith(`${word === '0.0.0.0/0' ? 'default' : word} `),
      );
    } else throw new NotModelled(`the selector ${word}`);
  }
  return lines;
}

const nextHop = ({ via, device }: Route): string => `${via ? `via ${via} ` : ''}dev ${device} `;

/** Returns a route as `ip route` prints it. */
export function routeLine(r: Route, busybox = false): string {
  const scope = busybox ? 'scope link ' : 'proto kernel scope link';
  const destination = r.bits === 0 ? 'default' : `${r.network}/${r.bits}`;
  const flags = r.device === TUNNEL ? 'onlink ' : '';
  return `${destination} ${nextHop(r)}${r.via ? flags : `${scope} src ${r.source} `}`;
}

function showRoutes(call: IpCall): readonly string[] {
  const lines = call.namespace.routes.map((r) => routeLine(r, call.busybox));
  return selectedLines(call, lines);
}

function getRoute({ words, namespace, busybox, uid }: IpCall): readonly string[] {
  const [given = '', more] = words;
  if (more !== undefined) throw new NotModelled(`the selector ${more}`);
  // Scripts write `ip route get 1` for 1.0.0.0.
  const to = /^\d+$/.test(given) ? `${given}.0.0.0` : given;
  if (!isIPv4(to)) throw new ToolError(`any valid prefix is expected rather than "${given}".`);
  const route = isLocal(namespace.devices, to) ? undefined : routeTo(namespace.routes, to);
  const way = route ? `${to} ${nextHop(route)}` : `local ${to} dev lo `;
  const source = `src ${route?.source ?? to} `;
  if (busybox) return [`${way} ${source}`];
  return [`${way}${source}uid ${uid} `, `    cache ${route ? '' : '<local> '}`];
}

function showNeighbours(call: IpCall): readonly string[] {
  const { neighbours } = call.namespace;
  return selectedLines(
    call,
    neighbours.map((n) => `${n.ip} dev ${n.device} lladdr ${n.mac} ${n.state} `),
  );
}

/** `ip address`, `link`, `route`, `route get` and `neigh`. Models: iproute2 6.1, BusyBox 1.35 */
export const ip: NamespaceReader = (reading) => {
  const { args } = reading;
  const at = [...args, ''].findIndex((arg) => !arg.startsWith('-'));
  const options = args.slice(0, at).map((arg) => {
    const option = OPTIONS.find((name) => name.startsWith(arg.replace(/^--/, '-')));
    if (!option || arg === '-b') throw new NotModelled(`option ${arg}`);
    return option;
  });
  const [name, command = 'show', ...words] = args.slice(at);
  if (!name) throw new ToolError('usage: ip [-4] [-o] [-br] address|link|route|neigh [show]', 255);
  const object = OBJECTS.find((word) => word.startsWith(name));
  const call = { ...reading, options: new Set(options), words };
  if (call.options.has('-details') && (object !== 'link' || call.busybox))
    throw new NotModelled('option -d');
  if (object === 'route' && 'get'.startsWith(command)) return getRoute(call);
  if (!object || !['show', 'list', 'lst'].some((word) => word.startsWith(command)))
    throw new NotModelled(`ip ${args.slice(at, at + 2).join(' ')}`);
  if (object === 'address') return showAddresses(call);
  if (object === 'link') return showLinks(call);
  return object === 'route' ? showRoutes(call) : showNeighbours(call);
};

/** `bridge link`, and `bridge fdb` without its multicast addresses. */
export const bridge: NamespaceReader = ({ args, namespace: { devices, neighbours } }) => {
  const [, object] = /^(link|fdb)(?: show)?$/.exec(args.join(' ')) ?? [];
  if (!object) throw new NotModelled(`bridge ${args.join(' ')} (use bridge link or bridge fdb)`);
  return devices.flatMap((d) => {
    const { name, master, peer } = d;
    const entry = (mac: string): string => `${mac} dev ${name} master ${master ?? name} `;
    if (object === 'fdb' && d.kind === 'bridge') return `${entry(d.mac)}permanent`;
    if (object === 'fdb' && d.kind === 'vxlan')
      return neighbours.flatMap(({ mac, remote }) =>
        remote ? `${mac} dev ${name} dst ${remote} self permanent` : [],
      );
    if (!master || !peer) return [];
    if (object === 'fdb') return [entry(peer.mac), `${entry(d.mac)}permanent`];
    // The real tool, too, looks up the peer's index in the node's namespace.
    const label = `${name}@${devices.find(({ index }) => index === peer.index)!.name}`;
    return `${d.index}: ${label}: <${statusOf(d)[0]}> mtu ${d.mtu} master ${master} state forwarding priority 32 cost 2 `;
  });
};
