import type { Tool } from '../../../shell/Tool.ts';
import { fetchTool } from './fetchTool.ts';
import { getent } from './getent.ts';
import { gnuWget } from './gnuWget.ts';
import { hostTool, lookupTool } from './lookupTools.ts';
import type { NetAccess } from './NetAccess.ts';
import { netcat } from './netcat/netcat.ts';
import { ping } from './ping.ts';
import { redisCli } from './redisCli.ts';
import { sqlClient } from './sqlClients.ts';
import { tcpDevice } from './tcpDevice.ts';
import { tcpdump } from './tcpdump.ts';
import { traceroute } from './traceroute.ts';

function wget(net: NetAccess): Tool {
  const [busybox, gnu]: readonly [Tool, Tool] = [fetchTool(net), gnuWget(net)];
  return (c) => (c.busybox ? busybox(c) : gnu(c));
}

/** The tools that use the network, by name. */
export const NET_TOOLS: ReadonlyMap<string, (net: NetAccess) => Tool> = new Map(
  Object.entries<(net: NetAccess) => Tool>({
    curl: fetchTool,
    wget,
    dig: (net) => lookupTool(net, 'dig'),
    nslookup: (net) => lookupTool(net, 'nslookup'),
    host: hostTool,
    getent,
    nc: (net) => netcat(net, { program: 'openbsd' }),
    ncat: (net) => netcat(net, { program: 'ncat' }),
    telnet: (net) => netcat(net, { program: 'telnet' }),
    '/dev/tcp': tcpDevice,
    ping,
    traceroute,
    tcpdump,
    'redis-cli': redisCli,
    psql: sqlClient,
    pg_isready: sqlClient,
    mysql: sqlClient,
    mysqladmin: sqlClient,
    mariadb: sqlClient,
    'mariadb-admin': sqlClient,
  }),
);
