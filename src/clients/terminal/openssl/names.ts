import { toBytes } from '../../../engine/go/bytes.ts';
import { ipv6Groups } from '../../../engine/go/ip.ts';

const hex = (n: number): string => n.toString(16).toUpperCase();

function valueText(value: string): string {
  const escaped = value
    .replace(/["\\]/g, '\\$&')
    .replace(/[^ -~]+/g, (text) =>
      Array.from(toBytes(text), (byte) => `\\${hex(byte).padStart(2, '0')}`).join(''),
    );
  return /[,+<>;]|^[ #]| $/.test(value) ? `"${escaped}"` : escaped;
}

/** Formats `/CN=a/O=b` as OpenSSL does: special characters in quotes, and bytes outside of ASCII in hexadecimal. */
export function subjectText(name: string): string {
  return name
    .slice(1)
    .split(/\/(?=\w+=)/)
    .map((part) => part.replace(/(?<==).*/s, valueText))
    .join(', ');
}

/** Formats an alternative name as OpenSSL does: all eight groups of an IPv6 address, without leading zeros. */
export function alternativeNameText(name: string): string {
  if (!name.startsWith('IP:')) return name;
  const address = name.slice('IP:'.length);
  return `IP Address:${ipv6Groups(address)?.map(hex).join(':') ?? address}`;
}
