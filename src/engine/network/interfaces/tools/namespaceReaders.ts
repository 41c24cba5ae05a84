import { arp, ifconfig, route } from './classicTools.ts';
import { bridge, ip } from './ip.ts';
import { netstat, ss } from './socketTools.ts';

/** The programs that read the interfaces, routes and sockets of a node or Pod, by name. */
export const NAMESPACE_READERS = Object.entries({ ip, bridge, ss, route, arp, ifconfig, netstat });
