import { PROTOCOL_NUMBERS } from '../../../../engine/network/kernel/conntrackText.ts';
import type { Transport } from '../../../../engine/network/netfilter/Netfilter.ts';
import type {
  IptablesMatch,
  IptablesRule,
  IptablesTarget,
} from '../../../../engine/network/rules/iptables/IptablesRule.ts';
import { keptProbability } from '../../../../engine/network/rules/iptables/ruleText.ts';
import { portName } from '../../../../engine/network/sockets/portName.ts';

const RECENT_SIDE = 'side: source mask: 255.255.255.255';

const hex = (bits: number): string => `0x${bits.toString(16)}`;

/** Returns the text of a match after the columns; '' if it has none. */
function matchText(m: IptablesMatch, { matches }: IptablesRule, isNumeric: boolean): string {
  const not = 'not' in m && m.not ? '! ' : '';
  switch (m.is) {
    case 'comment':
      return `/* ${m.text} */`;
    case 'protocol': {
      const port = matches.find((other) => other.is === 'dport')?.port;
      return port === undefined ? m.protocol : `${m.protocol} dpt:${portName(port, isNumeric)}`;
    }
    case 'ctstate':
    case 'state':
      return `${not}${m.is} ${m.states}`;
    case 'mark':
      return `mark match ${not}${hex(m.bits)}/${hex(m.bits)}`;
    case 'random':
      return `statistic mode random probability ${keptProbability(m.of)}`;
    case 'recentCheck':
      return `recent: CHECK seconds: ${m.seconds} reap name: ${m.name} ${RECENT_SIDE}`;
    case 'recentSet':
      return `recent: SET name: ${m.name} ${RECENT_SIDE}`;
    case 'local':
      return `ADDRTYPE match ${m.side}-type ${not.trim()}LOCAL`;
    case 'set':
      return `match-set ${m.name} ${m.of}`;
    case 'ipvs':
      return `vproto ${PROTOCOL_NUMBERS[m.protocol as Transport]} vaddr ${m.ip} vport ${m.port}`;
    case 'notBridged':
      return 'PHYSDEV match ! --physdev-is-in';
    case 'nfacct':
      return `nfacct-name  ${m.name}`;
    case 'source':
    case 'destination':
    case 'in':
    case 'dport':
    case 'plainProtocol':
      return '';
  }
}

function targetText(t: IptablesTarget): readonly [name: string, details?: string] {
  switch (t.to) {
    case 'chain':
      return [t.chain];
    case 'DNAT':
      return [t.to, `to:${t.ip}:${t.port}`];
    case 'REDIRECT':
      return [t.to, `redir ports ${t.port}`];
    case 'REJECT':
      return [t.to, 'reject-with icmp-port-unreachable'];
    case 'MASQUERADE':
      return [t.to, 'random-fully'];
    case 'plainMasquerade':
      return ['MASQUERADE'];
    case 'setMark':
      return ['MARK', `MARK or ${hex(t.bits)}`];
    case 'clearMark':
      return ['MARK', `MARK xor ${hex(t.bits)}`];
    case 'nothing':
      return [''];
    default:
      return [t.to];
  }
}

/** Formats a line of `iptables -L`, as version 1.8.9 does; with `counters`, one of `-v`. */
export function listedRule(rule: IptablesRule, isNumeric: boolean, counters = ''): string {
  const { matches } = rule;
  const address = (side: 'source' | 'destination'): string => {
    const m = matches.filter((other) => 'cidr' in other).find(({ is }) => is === side);
    const text = m?.cidr.replace(/\/32$/, '') ?? (isNumeric ? '0.0.0.0/0' : 'anywhere');
    return `${m?.not ? '!' : ' '}${text.padEnd(20)}`;
  };
  const name = matches.find((m) => m.is === 'protocol' || m.is === 'plainProtocol')?.protocol;
  const protocol = isNumeric
    ? `${name ? PROTOCOL_NUMBERS[name as Transport] : 0}`
    : (name ?? 'all');
  const [target, details] = targetText(rule.target);
  const any = isNumeric ? '*' : 'any';
  const from = matches.find((m) => m.is === 'in');
  const devices =
    counters && `${from?.not ? '!' : ' '}${(from?.name ?? any).padEnd(6)} ${any.padEnd(6)} `;
  const columns = `${counters}${target.padEnd(9)}  ${protocol.padEnd(5)}-- ${devices}${address('source')}${address('destination')}`;
  return [columns, ...matches.map((m) => matchText(m, rule, isNumeric)), details]
    .filter(Boolean)
    .join(' ');
}
