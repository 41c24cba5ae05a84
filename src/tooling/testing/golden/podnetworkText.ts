/** A recorded command with its output, or a line outside of one, which has no host. */
export interface Block {
  readonly host: string;
  readonly command: string;
  output: string;
}

/** A recorded command and what the simulation printed for it. */
export interface Replayed extends Block {
  readonly got: string;
}

/** Splits the lines of a recording. */
export function blocksOf(lines: readonly string[]): readonly Block[] {
  const blocks: Block[] = [];
  for (const line of lines) {
    const [, host = '', command = line] = /^([\w-]+)\$ (.*)/.exec(line) ?? [];
    const last = blocks.at(-1);
    const isRemark = /^# (?!Generated|Completed)/.test(line);
    if (host === '' && last?.host && !isRemark) last.output += `${line}\n`;
    else if (line !== '') blocks.push({ host, command, output: '' });
  }
  return blocks;
}

/** For the commands that match: a part of their output, and its replacement. */
type Mask = readonly [command: RegExp, part: RegExp, replacement: string];

/** What differs between two real runs, or between the recorder's namespaces and a real node. */
const VARYING: readonly Mask[] = [
  [/ping|traceroute|curl/, /[\d.]+(?=[\d./]* ?(ms|milliseconds)\b)/g, 'TIME'],
  [/tcpdump/, /^[\d:.]{15} /gm, ''],
  [/tcpdump|conntrack/, /\bid[ =]\d+/g, 'id N'],
  [/tcpdump|conntrack|-Lnc/, /(?<=port=|\d\.\d+\.\d+\.\d+[.:])(?!8080|8472)\d{4,5}\b/g, 'PORT'],
  [/tcpdump/, /\d+(?= packets received)/g, 'N'],
  [/conntrack/, /(?<=^\w+ +\d+ )\d+/gm, 'TIME'],
  [/-Lnc/, /(?<=^TCP \d+:)\d+/gm, 'SS'],
  [/neigh/, /REACHABLE|STALE|DELAY/g, 'STATE'],
  [/./, /(52:54:00:00:00|fe80::5054:ff:fe00):\w+/g, 'MAC'],
  [/./, /(0e:f1|fe80::cf1):[\w:]+/g, 'TUNNEL'],
  [/^ip/, / link-netns(id)? \S+/g, ''],
  [/^ip/, /eth0(@if\d+)?(?=: <.*\n.* MAC | +UP +10\.0\.) */g, 'eth0'],
  [/kube-ipvs0/, /^\d+|(?<=ether )\S+/g, 'N'],
  [/netstat/, /\d+\/(busybox|httpd).*/g, 'PROCESS'],
];

/** What the simulation leaves out. */
const LEFT_OUT: readonly Mask[] = [
  [/tcpdump|ipvsadm|^iptables.*v|^ip -d/, /^\w+: not modelled: .*\n/gm, ''],
  [/tcpdump/, /, id N, offset 0, flags \S+(?=,)|, length \d+(?=\)|: \()|ifindex \d+ /g, ''],
  [/tcpdump/, /(?<=instance 1)\n/g, ' '],
  [/tcpdump/, /^.*Flags \[(?!S)(?!.*HTTP: ).*\n/gm, ''],
  [/tcpdump/, /(?<=Flags \[S\.?\]).*|Flags .*(?=HTTP: )/g, ''],
  [/ifconfig/, /^ +(RX|TX|collisions).*\n/gm, ''],
  [/bridge fdb/, /^(33:33|01:00).* self permanent\n/gm, ''],
  [/busybox ip neigh/, /(ref \d+ )?used \S+ probes \d+ | $/gm, ''],
  [/--stats|--rate/, /( +(\d+|-)){4}$/gm, ''],
  [/^ip -d/, / promiscuity.*|(addrgenmode|forward_delay|guard off|ttl auto).*/g, ''],
  [/^iptables.*v/, / \d+ packets, \d+ bytes/g, ''],
  [/^iptables.*v/, /(?<=^ +\d+) +(\d+|-)(?= )(?!.*default\/web)/gm, ''],
  [/^ss/, /(?<=LISTEN 0 +)\d+|users:.*/g, ''],
  // Linux picks a new outer source port for each retransmission.
  [/conntrack/, /^(udp.*8472.*\n)(?=[^]*^\1)|\d+(?= flow entries)/gm, ''],
  [/ipset/, /^(Revision|Size in memory).*\n| bucketsize.*/gm, ''],
];

/** The recorder had Flannel's rules and an older curl, but no daemons and no Service `kubernetes`. */
const OTHER_SETUP: readonly Mask[] = [
  [/^iptables/, /^Chain (FLANNEL|KUBE-S(VC|EP).*\n.*\n.*default\/kubernetes).*\n(.+\n)*\n?/gm, ''],
  [/^iptables/, /^(#|:KUBE-S(VC|EP)|.*(FLANNEL|default\/kubernetes)).*\n/gm, ''],
  [/^iptables/, /(?<=MARK-MASQ \()\d+|-m nfacct \S+ +\S+ /g, ''],
  [/^ip -d/, /(?<= MAC .*\n) +veth.*\n/g, ''],
  [/^(ss|netstat)/, /^.*:102\d\d .*\n/gm, ''],
  [/^ss/, / +/g, ''],
  [/curl/, /Couldn't/g, 'Could not'],
];

function masked(command: string, text: string, masks: readonly Mask[]): string {
  const rest = masks.reduce(
    (t, [applies, part, by]) => (applies.test(command) ? t.replace(part, by) : t),
    text,
  );
  const lines = rest.replace(/\n+$/, '').split('\n');
  return (/conntrack|neigh|arp|-Lnc/.test(command) ? lines.sort() : lines).join('\n');
}

/** Returns an output without what varies between runs. */
export function steadyText(command: string, text: string): string {
  return masked(command, text, VARYING);
}

/** Returns an output without that, and without the fields and packets that are not modelled. */
export function modelledText(command: string, text: string): string {
  return masked(command, text, [...VARYING, ...LEFT_OUT, ...OTHER_SETUP]);
}
