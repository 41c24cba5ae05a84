import { parseRfc3339 } from '../../../sim/rfc3339.ts';
import { familyOf } from '../../meta/ip.ts';

const UUID = /^[0-9a-f]{8}-?[0-9a-f]{4}-?[0-9a-f]{4}-?[0-9a-f]{4}-?[0-9a-f]{12}$/i;
const EMAIL = /^[^\s@]+@[^\s@]+$/;
const HOST = /^[a-zA-Z0-9]([-a-zA-Z0-9]*[a-zA-Z0-9])?(\.[a-zA-Z0-9]([-a-zA-Z0-9]*[a-zA-Z0-9])?)*$/;
const BASE64 = /^(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?$/;

function isCidr(v: string): boolean {
  const [ip = '', bits = ''] = v.split('/');
  const family = familyOf(ip);
  return family !== undefined && /^\d+$/.test(bits) && Number(bits) <= (v.includes(':') ? 128 : 32);
}

/** Validators by format; other formats are not checked. */
const FORMATS: Readonly<Record<string, (v: string) => boolean>> = {
  'date-time': (v) => parseRfc3339(v) !== undefined,
  date: (v) => /^\d{4}-\d\d-\d\d$/.test(v) && parseRfc3339(`${v}T00:00:00Z`) !== undefined,
  duration: (v) => /^(\d+(\.\d+)?\s*[a-zµ]+\s*)+$/i.test(v),
  email: (v) => EMAIL.test(v),
  hostname: (v) => HOST.test(v),
  ipv4: (v) => familyOf(v) !== undefined && !v.includes(':'),
  ipv6: (v) => familyOf(v) !== undefined && v.includes(':'),
  cidr: isCidr,
  uri: (v) => /^([a-z][a-z0-9+.-]*:|\/)/i.test(v),
  uuid: (v) => UUID.test(v),
  byte: (v) => BASE64.test(v),
};

/** Whether a text fails a format that is known. */
export function failsFormat(v: string, format: string): boolean {
  const name = format === 'datetime' ? 'date-time' : format;
  return Object.hasOwn(FORMATS, name) && !FORMATS[name]!(v);
}
