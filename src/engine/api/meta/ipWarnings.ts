import { sloppyIP } from '../../go/ip.ts';

/**
 * Warns about an address that is not in the form that Go prints.
 * Models: util/validation GetWarningsForIP
 */
export function ipWarning(out: string[], field: string, ip: string): void {
  const best = sloppyIP(ip);
  if (best === undefined || best === ip) return;
  const [was, want] = [JSON.stringify(ip), JSON.stringify(best)];
  if (best.includes(':')) {
    out.push(`${field}: IPv6 address ${was} should be in RFC 5952 canonical format (${want})`);
  } else out.push(`${field}: non-standard IP address ${was} is invalid: use ${want}`);
}

/** Like `ipWarning`, for an accepted CIDR. Models: GetWarningsForCIDR */
export function cidrWarning(out: string[], field: string, cidr: string): void {
  const [ip = '', bits = ''] = cidr.split('/');
  const best = `${sloppyIP(ip)}/${bits}`;
  if (!ip.includes(':') || best === cidr) return;
  const [was, want] = [JSON.stringify(cidr), JSON.stringify(best)];
  out.push(`${field}: IPv6 CIDR value ${was} should be in RFC 5952 canonical format (${want})`);
}
