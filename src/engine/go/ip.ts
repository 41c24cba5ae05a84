const OCTET = '(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)';
const V4 = new RegExp(`^${OCTET}(\\.${OCTET}){3}$`);
const HEX = /^[0-9a-f]{1,4}$/i;

/** Whether a host is written as an IPv4 address, valid or not. Such a host is no name. */
export function isNumericHost(host: string): boolean {
  return /^[\d.]+$/.test(host);
}

/** Whether a text is four numbers with dots between them, of any size. */
export function isDottedQuad(text: string): boolean {
  return /^\d+(?:\.\d+){3}$/.test(text);
}

/** Whether a text is an IPv4 address in its usual form. Models: net.ParseIP */
export function isIPv4(text: string): boolean {
  return V4.test(text);
}

/** Whether a text is an IPv4 address, perhaps with leading zeros. Models: k8s.io/utils ParseIPSloppy */
export function isSloppyIPv4(text: string): boolean {
  return isDottedQuad(text) && text.split('.').every((o) => Number(o) <= 255);
}

/** Returns an address as Go prints it, ignoring leading zeros; undefined when invalid. */
export function sloppyIP(text: string): string | undefined {
  if (isSloppyIPv4(text)) return text.split('.').map(Number).join('.');
  const g = text.includes(':') ? ipv6Groups(text) : undefined;
  if (!g || !isMappedIPv4(text)) return canonicalIPv6(text);
  return ipv4Text(g[6]! * 65_536 + g[7]!);
}

/** Returns the eight groups of an IPv6 address, or undefined. */
export function ipv6Groups(text: string): readonly number[] | undefined {
  let t = text;
  const last = t.slice(t.lastIndexOf(':') + 1);
  if (last.includes('.')) {
    if (!isIPv4(last)) return undefined;
    const n = ipv4Number(last);
    t = `${t.slice(0, -last.length)}${(n >>> 16).toString(16)}:${(n & 0xffff).toString(16)}`;
  }
  const halves = t.split('::');
  if (halves.length > 2) return undefined;
  const parts = halves.map((h) => (h === '' ? [] : h.split(':')));
  if (!parts.flat().every((g) => HEX.test(g))) return undefined;
  const count = parts.flat().length;
  if (halves.length === 1) return count === 8 ? parts[0]!.map((g) => parseInt(g, 16)) : undefined;
  if (count > 7) return undefined;
  const zeros = Array.from({ length: 8 - count }, () => '0');
  return [...parts[0]!, ...zeros, ...parts[1]!].map((g) => parseInt(g, 16));
}

/** Whether a text is an IPv6 address. */
export function isIPv6(text: string): boolean {
  return text.includes(':') && ipv6Groups(text) !== undefined;
}

/** IPv4, IPv6 or neither. */
export function familyOf(text: string): 'IPv4' | 'IPv6' | undefined {
  if (isIPv4(text)) return 'IPv4';
  return isIPv6(text) ? 'IPv6' : undefined;
}

/** Whether a text is an IPv4 or IPv6 address. */
export function isIP(text: string): boolean {
  return familyOf(text) !== undefined;
}

/** Whether a text is an IPv4 address in IPv6's notation. */
export function isMappedIPv4(text: string): boolean {
  const g = ipv6Groups(text);
  return g !== undefined && g.slice(0, 5).every((x) => x === 0) && g[5] === 0xffff;
}

/** Returns an IPv4 address as a number; -1 for anything else. */
export function ipv4Number(ip: string): number {
  let n = 0;
  let part = 0;
  let dots = 0;
  for (let i = 0; i < ip.length; i++) {
    const c = ip.charCodeAt(i);
    if (c === 46) {
      n = n * 256 + part;
      part = 0;
      dots++;
    } else if (c >= 48 && c <= 57) part = part * 10 + c - 48;
    else return -1;
  }
  return dots === 3 ? n * 256 + part : -1;
}

/** Returns a number as an IPv4 address. */
export function ipv4Text(n: number): string {
  return `${Math.floor(n / 16_777_216)}.${(n >>> 16) & 255}.${(n >>> 8) & 255}.${n & 255}`;
}

/** Returns an IPv6 address in its shortest form; undefined when invalid. Models: RFC 5952 */
export function canonicalIPv6(text: string): string | undefined {
  const g = text.includes(':') ? ipv6Groups(text) : undefined;
  if (!g) return undefined;
  let [from, length] = [-1, 1];
  for (let i = 0; i < 8; i++) {
    let n = 0;
    while (i + n < 8 && g[i + n] === 0) n++;
    if (n > length) [from, length] = [i, n];
  }
  const hex = (list: readonly number[]): string => list.map((x) => x.toString(16)).join(':');
  return from < 0 ? hex(g) : `${hex(g.slice(0, from))}::${hex(g.slice(from + length))}`;
}

/** Returns an address as bits, most significant first. */
function bitsOf(address: string): string {
  if (isIPv4(address)) return ipv4Number(address).toString(2).padStart(32, '0');
  return ipv6Groups(address)!
    .map((g) => g.toString(2).padStart(16, '0'))
    .join('');
}

/** Whether the second range lies in the first and is smaller. */
export function containsCIDR(outer: string, inner: string): boolean {
  const [a = '', length = ''] = outer.split('/');
  const [b = '', other = ''] = inner.split('/');
  if (familyOf(a) !== familyOf(b) || !familyOf(a)) return false;
  const n = Number(length);
  return n < Number(other) && bitsOf(a).slice(0, n) === bitsOf(b).slice(0, n);
}

/** Whether a valid address has bits set beyond a prefix. */
export function hasHostBits(address: string, prefixLength: number): boolean {
  return bitsOf(address).includes('1', prefixLength);
}
