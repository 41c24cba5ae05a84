import type { FieldError } from './FieldError.ts';
import { invalid } from './FieldError.ts';
import {
  familyOf,
  hasHostBits,
  ipv6Groups,
  isIPv4,
  isMappedIPv4,
  isSloppyIPv4,
} from '../../go/ip.ts';

/** Validates an address. Models: util/validation parseIP, strict */
export function checkIP(text: string, field: string, out: FieldError[]): boolean {
  const before = out.length;
  if (!isIPv4(text) && isSloppyIPv4(text)) {
    out.push(invalid(field, text, 'must not have leading 0s'));
  } else if (familyOf(text) === undefined) {
    const text2 = 'must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)';
    out.push(invalid(field, text, text2));
  } else if (text.includes(':') && isMappedIPv4(text)) {
    out.push(invalid(field, text, 'must not be an IPv4-mapped IPv6 address'));
  }
  return out.length === before;
}

/** Validates a range of addresses. Models: util/validation parseCIDR, strict */
export function checkCIDR(text: string, field: string, out: FieldError[]): boolean {
  const before = out.length;
  const [address = '', length = '', ...rest] = text.split('/');
  const family = familyOf(address);
  const bits = Number(length);
  const max = family === 'IPv4' ? 32 : 128;
  const zeros = !family && isSloppyIPv4(address);
  const sized = /^\d+$/.test(length) && bits <= (zeros ? 32 : max) && rest.length === 0;
  if ((!family && !zeros) || !sized) {
    const example = 'must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)';
    out.push(invalid(field, text, example));
  } else if (zeros || (length.length > 1 && length.startsWith('0'))) {
    out.push(invalid(field, text, 'must not have leading 0s in IP or prefix length'));
  } else if (family === 'IPv6' && isMappedIPv4(address)) {
    out.push(invalid(field, text, 'must not have an IPv4-mapped IPv6 address'));
  } else if (hasHostBits(address, bits)) {
    out.push(invalid(field, text, 'must not have bits set beyond the prefix length'));
  }
  return out.length === before;
}

/** Whether an address may be an endpoint. Models: core/validation ValidateEndpointIP */
export function checkEndpointIP(text: string, field: string, out: FieldError[]): void {
  const refuse = (why: string): void => void out.push(invalid(field, text, why));
  const g = text.includes(':') ? ipv6Groups(text) : undefined;
  const zeros = g?.slice(0, 7).every((x) => x === 0);
  if (text === '0.0.0.0' || (zeros && g![7] === 0)) refuse(`may not be unspecified (${text})`);
  if (text.startsWith('127.') || (zeros && g![7] === 1)) {
    refuse('may not be in the loopback range (127.0.0.0/8, ::1/128)');
  }
  if (text.startsWith('169.254.') || (g && (g[0]! & 0xffc0) === 0xfe80)) {
    refuse('may not be in the link-local range (169.254.0.0/16, fe80::/10)');
  }
  if (text.startsWith('224.0.0.') || (g && (g[0]! & 0xff0f) === 0xff02)) {
    refuse('may not be in the link-local multicast range (224.0.0.0/24, ff02::/10)');
  }
}
