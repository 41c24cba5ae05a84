import { isIPv4 } from '../../go/ip.ts';
import { NotModelled, ToolError } from '../../shell/ToolError.ts';
import type { Tuple } from '../kernel/Conntrack.ts';
import { inRange } from '../netfilter/ranges.ts';

/** A parsed expression of tcpdump. */
export type PacketFilter =
  | { readonly is: 'and' | 'or' | 'not'; readonly of: readonly PacketFilter[] }
  | { readonly is: keyof Tuple; readonly value: string };

const WORDS_MAX = 200;
const EVERYTHING: PacketFilter = { is: 'and', of: [] };
const OPERATORS = new Map([
  ['&&', 'and'],
  ['||', 'or'],
  ['!', 'not'],
]);

const syntaxError = () => new ToolError("can't parse filter expression: syntax error");

class FilterParser {
  readonly #words: string[];
  /** A value without qualifiers has those of the one before: `port 80 or 443`. */
  #side: string | undefined;
  #kind: string | undefined;

  constructor(words: string[]) {
    this.#words = words;
  }

  /** `and` and `or` have the same precedence. */
  expression(end?: string): PacketFilter {
    let filter = this.#term();
    for (let is; (is = this.#take('and', 'or'));) filter = { is, of: [filter, this.#term()] };
    if (this.#words.shift() !== end) throw syntaxError();
    return filter;
  }

  #take<W extends string>(...wanted: readonly W[]): W | undefined {
    const word = wanted.find((w) => w === this.#words[0]);
    if (word) this.#words.shift();
    return word;
  }

  #term(): PacketFilter {
    if (this.#take('not')) return { is: 'not', of: [this.#term()] };
    if (this.#take('(')) return this.expression(')');
    const value = this.#take('ip', 'tcp', 'udp', 'icmp');
    if (!value) return this.#address();
    const protocol: PacketFilter = value === 'ip' ? EVERYTHING : { is: 'protocol', value };
    const isAlone = /^(and|or|\)|)$/.test(this.#words[0] ?? '');
    return isAlone ? protocol : { is: 'and', of: [protocol, this.#address()] };
  }

  #address(): PacketFilter {
    const [side, kind] = [this.#take('src', 'dst'), this.#take('host', 'net', 'port')];
    if (side || kind) [this.#side, this.#kind] = [side, kind ?? 'host'];
    const value = this.#words.shift() ?? '';
    if (/^(?!and$|or$)[a-z]/i.test(value))
      throw new NotModelled(
        `"${value}" in a filter; use host, net or port with numbers, tcp, udp or icmp`,
      );
    const isPort = this.#kind === 'port';
    const isValid = isPort
      ? /^\d+$/.test(value) && Number(value) <= 65_535
      : isIPv4(value.replace(/\/([12]?\d|3[012])$/, ''));
    if (!this.#kind || !isValid) throw syntaxError();
    const [source, destination] = isPort
      ? (['sport', 'dport'] as const)
      : (['src', 'dst'] as const);
    const fields = this.#side
      ? [this.#side === 'src' ? source : destination]
      : [source, destination];
    return { is: 'or', of: fields.map((is) => ({ is, value })) };
  }
}

/** Parses filters by host, network, port and protocol. Models: pcap-filter(7) */
export function parseFilter(text: string): PacketFilter {
  const words = (text.match(/&&|\|\||[^\s()!&|]+|\S/g) ?? []).map((w) => OPERATORS.get(w) ?? w);
  if (words.length > WORDS_MAX) throw new NotModelled(`a filter of more than ${WORDS_MAX} words`);
  return words.length === 0 ? EVERYTHING : new FilterParser(words).expression();
}

/** Returns whether a filter selects a packet. */
export function selects(filter: PacketFilter, packet: Tuple): boolean {
  switch (filter.is) {
    case 'and':
      return filter.of.every((part) => selects(part, packet));
    case 'or':
      return filter.of.some((part) => selects(part, packet));
    case 'not':
      return !selects(filter.of[0]!, packet);
    case 'protocol':
      return packet.protocol === filter.value;
    case 'src':
    case 'dst':
      return inRange(filter.value, packet[filter.is]);
    case 'sport':
    case 'dport':
      return packet.protocol !== 'icmp' && packet[filter.is] === Number(filter.value);
  }
}
