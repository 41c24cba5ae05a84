import ipaddr from 'ipaddr.js';
import { CelError } from '../CelError.ts';
import { CelOpaque } from '../CelValue.ts';
import type { Bytes } from './parseAddress.ts';
import { parseAddress } from './parseAddress.ts';

type Ip = CelOpaque<Bytes>;
type Cidr = CelOpaque<{ readonly bytes: Bytes; readonly bits: number }>;

function textOf(bytes: Bytes): string {
  const address = ipaddr.fromByteArray([...bytes]);
  return address instanceof ipaddr.IPv6 ? address.toRFC5952String() : address.toString();
}

function ipOf(bytes: Bytes): Ip {
  return new CelOpaque('net.IP', textOf(bytes), bytes);
}

/** Whether an address is IPv4-mapped IPv6: `::ffff:1.2.3.4`. */
function isMapped(b: Bytes): boolean {
  return b.length === 16 && b.slice(0, 12).every((x, i) => x === (i < 10 ? 0 : 255));
}

function ip(text: string): Ip {
  const shown = JSON.stringify(text);
  let read: ReturnType<typeof parseAddress>;
  try {
    read = parseAddress(text);
  } catch (error) {
    if (!(error instanceof CelError)) throw error;
    const why = 'parse error during conversion from string';
    throw new CelError(`IP Address ${shown} ${why}: ${error.message}`);
  }
  if (read.zone !== '') throw new CelError(`IP address ${shown} with zone value is not allowed`);
  if (isMapped(read.bytes)) {
    throw new CelError(`IPv4-mapped IPv6 address ${shown} is not allowed`);
  }
  return ipOf(read.bytes);
}

const CIDR_ERROR = 'network address parse error during conversion from string';

function prefix(text: string): { readonly bytes: Bytes; readonly bits: number } {
  const wrong = (why: string): CelError =>
    new CelError(`${CIDR_ERROR}: netip.ParsePrefix(${JSON.stringify(text)}): ${why}`);
  const slash = text.lastIndexOf('/');
  if (slash < 0) throw wrong("no '/'");
  let read: ReturnType<typeof parseAddress>;
  try {
    read = parseAddress(text.slice(0, slash));
  } catch (error) {
    throw error instanceof CelError ? wrong(error.message) : error;
  }
  if (read.zone !== '') throw wrong('IPv6 zones cannot be present in a prefix');
  const bits = text.slice(slash + 1);
  if (!/^(?:0|[1-9]\d*)$/.test(bits)) throw wrong(`bad bits after slash: ${JSON.stringify(bits)}`);
  if (Number(bits) > read.bytes.length * 8) throw wrong('prefix length out of range');
  return { bytes: read.bytes, bits: Number(bits) };
}

function cidrOf(bytes: Bytes, bits: number): Cidr {
  return new CelOpaque('net.CIDR', `${textOf(bytes)}/${bits}`, { bytes, bits });
}

function cidr(text: string): Cidr {
  try {
    const { bytes, bits } = prefix(text);
    if (!isMapped(bytes)) return cidrOf(bytes, bits);
    throw new CelError(`IPv4-mapped IPv6 address ${JSON.stringify(text)} is not allowed`);
  } catch (error) {
    throw error instanceof CelError ? new CelError(`${CIDR_ERROR}: ${error.message}`) : error;
  }
}

/** Returns the first bits of an address; the others are 0. */
function masked(bytes: Bytes, bits: number): Bytes {
  return bytes.map((b, i) => {
    const own = Math.min(8, Math.max(0, bits - i * 8));
    return b & (0xff << (8 - own)) & 0xff;
  });
}

function contains(of: Cidr, bytes: Bytes): boolean {
  const { bytes: base, bits } = of.value;
  if (base.length !== bytes.length) return false;
  const [x, y] = [masked(base, bits), masked(bytes, bits)];
  return x.every((b, i) => b === y[i]);
}

/** As upstream, an invalid address string counts as an argument of the wrong type. */
function argument<T>(v: string | CelOpaque<T>, read: (text: string) => CelOpaque<T>): T {
  if (typeof v !== 'string') return v.value;
  try {
    return read(v).value;
  } catch (error) {
    throw error instanceof CelError ? new CelError('no such overload') : error;
  }
}

function containsCidr(of: Cidr, other: Cidr | string): boolean {
  const { bytes, bits } = argument(other, cidr);
  return of.value.bits <= bits && contains(of, bytes);
}

/** Whether an address's first bytes equal `first` under `mask`. */
function begins(b: Bytes, first: Bytes, mask: Bytes): boolean {
  return first.every((x, i) => (b[i]! & mask[i]!) === x);
}

const isV4 = (b: Bytes): boolean => b.length === 4;
const isUnspecified = ({ value: b }: Ip): boolean => b.every((x) => x === 0);

function isLoopback({ value: b }: Ip): boolean {
  return isV4(b) ? b[0] === 127 : b.every((x, i) => x === (i === 15 ? 1 : 0));
}

function isLinkLocalUnicast({ value: b }: Ip): boolean {
  return isV4(b) ? begins(b, [169, 254], [255, 255]) : begins(b, [0xfe, 0x80], [255, 0xc0]);
}

function isLinkLocalMulticast({ value: b }: Ip): boolean {
  return isV4(b) ? begins(b, [224, 0, 0], [255, 255, 255]) : begins(b, [255, 2], [255, 15]);
}

function isGlobalUnicast(address: Ip): boolean {
  const { value: b } = address;
  const multicast = isV4(b) ? (b[0]! & 0xf0) === 0xe0 : b[0] === 255;
  const broadcast = isV4(b) && b.every((x) => x === 255);
  if (multicast || broadcast || isUnspecified(address)) return false;
  return !isLoopback(address) && !isLinkLocalUnicast(address);
}

/** Returns a predicate: whether `read` accepts a string. */
function takes(read: (text: string) => unknown) {
  return (text: string): boolean => {
    try {
      read(text);
      return true;
    } catch (error) {
      if (error instanceof CelError) return false;
      throw error;
    }
  };
}

/** Models: apiserver pkg/cel/library ip.go, cidr.go */
export const ADDRESSES = {
  cidr,
  containsCIDR: containsCidr,
  containsIP: (of: Cidr, other: Ip | string) => contains(of, argument(other, ip)),
  family: ({ value }: Ip) => (isV4(value) ? 4n : 6n),
  ip: (v: string | Cidr) => (typeof v === 'string' ? ip(v) : ipOf(v.value.bytes)),
  'ip.isCanonical': (text: string) => ip(text).text === text,
  isCIDR: takes(cidr),
  isGlobalUnicast,
  isIP: takes(ip),
  isLinkLocalMulticast,
  isLinkLocalUnicast,
  isLoopback,
  isUnspecified,
  masked: ({ value: { bytes, bits } }: Cidr) => cidrOf(masked(bytes, bits), bits),
  prefixLength: ({ value }: Cidr) => BigInt(value.bits),
};
