import { goDuration } from '../../../go/duration.ts';
import { parseRfc3339 } from '../../../sim/rfc3339.ts';
import { byteLength, dns1123Label, dns1123Subdomain } from '../../meta/names.ts';
import type { SchemaProps } from './SchemaProps.ts';
import { familyOf, sloppyIP } from '../../../go/ip.ts';

type Test = (v: string) => boolean;

const ADDRESS = /^[^\s@<>()[\],;:\\]+@[^\s@<>(),;:\\]+$/;
const BASE64 = /^(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?$/;
const LABEL = /^[\d\p{S}\p{L}](?:[-\d\p{S}\p{L}]*[\d\p{S}\p{L}])?$/u;
const UNIT =
  /\d\s*(?:(?:ns|[uµ]s|ms|[smhdw]|hr|wk)(?![a-zµ])|nano|micro|milli|sec|min|hour|day|week)/i;
const CARD =
  /^(?:4\d{12}(?:\d{3})?|5[1-5]\d{14}|6(?:011|5\d\d)\d{12}|3[47]\d{13}|3(?:0[0-5]|[68]\d)\d{11}|(?:2131|1800|35\d{3})\d{11})$/;

const matches =
  (pattern: RegExp): Test =>
  (v) =>
    pattern.test(v);

/** `version` and `variant` are the digits that the third and fourth group may begin with. */
function uuid(version?: string, variant?: string): Test {
  return (v) => {
    const m =
      /^[\da-f]{8}-?[\da-f]{4}-?([\da-f])[\da-f]{3}-?([\da-f])[\da-f]{3}-?[\da-f]{12}$/.exec(
        v.toLowerCase(),
      );
    return m !== null && (version?.includes(m[1]!) ?? true) && (variant?.includes(m[2]!) ?? true);
  };
}

function isCidr(v: string): boolean {
  const [ip = '', bits = ''] = v.split('/');
  const family = familyOf(ip);
  return family !== undefined && /^\d+$/.test(bits) && Number(bits) <= (v.includes(':') ? 128 : 32);
}

/** A single label may have a dash only as its second character; the last of several has only letters. */
function isHostname(v: string): boolean {
  const labels = v.split('.');
  if (byteLength(v) > 255 || labels.some((label) => byteLength(label) > 63)) return false;
  if (labels.length === 1) return /^[\d\p{S}\p{L}]-?[\d\p{S}\p{L}]*$/u.test(v);
  return /^\p{L}{2,}$/u.test(labels.pop()!) && labels.every((label) => LABEL.test(label));
}

function isMac(v: string): boolean {
  const isGrouped = /^[\da-f]{2}([:-])(?:[\da-f]{2}\1)+[\da-f]{2}$|^(?:[\da-f]{4}\.)+[\da-f]{4}$/i;
  return isGrouped.test(v) && [12, 16, 40].includes(v.replace(/[:.-]/g, '').length);
}

/** Sums the digits of a number, each changed by its position. `X` is ten. */
function checksum(digits: string, term: (digit: number, at: number) => number): number {
  return Array.from(digits).reduce((sum, c, i) => sum + term(c === 'X' ? 10 : Number(c), i), 0);
}

function isIsbn10(v: string): boolean {
  const digits = v.replace(/[\s-]/g, '');
  return /^\d{9}[\dX]$/.test(digits) && checksum(digits, (d, i) => d * (i + 1)) % 11 === 0;
}

function isIsbn13(v: string): boolean {
  const digits = v.replace(/[\s-]/g, '');
  return /^\d{13}$/.test(digits) && checksum(digits, (d, i) => d * (i % 2 ? 3 : 1)) % 10 === 0;
}

function isCreditCard(v: string): boolean {
  const digits = v.replace(/\D/g, '');
  const luhn = (d: number, i: number): number =>
    (digits.length - i) % 2 === 1 ? d : 2 * d - (d > 4 ? 9 : 0);
  return CARD.test(digits) && checksum(digits, luhn) % 10 === 0;
}

function isRgb(v: string): boolean {
  const parts = /^rgb\((.*)\)$/.exec(v)?.[1]?.split(',') ?? [];
  return (
    parts.length === 3 && parts.every((p) => /^\s*(?:0|[1-9]\d*)\s*$/.test(p) && Number(p) < 256)
  );
}

/** Validators of strings, by the name of the format without its dashes. */
const FORMATS = new Map<string, Test>(
  Object.entries({
    bsonobjectid: matches(/^[\da-f]{24}$/i),
    byte: (v) => v !== '' && BASE64.test(v),
    cidr: isCidr,
    creditcard: isCreditCard,
    date: (v) => /^\d{4}-\d\d-\d\d$/.test(v) && parseRfc3339(`${v}T00:00:00Z`) !== undefined,
    datetime: (v) => parseRfc3339(v) !== undefined,
    duration: (v) => goDuration(v) !== undefined || UNIT.test(v),
    email: (v) => ADDRESS.test(/<(.*)>$/.exec(v.trim())?.[1] ?? v.trim()),
    hexcolor: matches(/^#?(?:[\da-f]{3}){1,2}$/i),
    hostname: isHostname,
    ipv4: (v) => v.includes('.') && (familyOf(v) ?? sloppyIP(v)) !== undefined,
    ipv6: (v) => familyOf(v) !== undefined && v.includes(':'),
    isbn: (v) => isIsbn10(v) || isIsbn13(v),
    isbn10: isIsbn10,
    isbn13: isIsbn13,
    k8slongname: (v) => dns1123Subdomain(v).length === 0,
    k8sshortname: (v) => dns1123Label(v).length === 0,
    mac: isMac,
    password: () => true,
    rgbcolor: isRgb,
    ssn: matches(/^\d{3}[- ]\d\d[- ]\d{4}$/),
    uri: (v) => /^([a-z][a-z0-9+.-]*:|\/)/i.test(v) && !/^[^/]+:\/\/[^/?]* /.test(v),
    uuid: uuid(),
    uuid3: uuid('3'),
    uuid4: uuid('4', '89ab'),
    uuid5: uuid('5', '89ab'),
  } satisfies Record<string, Test>),
);

const testOf = (format: string): Test | undefined => FORMATS.get(format.replaceAll('-', ''));

/** Returns a schema's format, or '' when its type has no such format. Models: GetUnrecognizedFormats */
export function knownFormat({ type = '', format = '' }: SchemaProps): string {
  const isKnown =
    (type === 'integer' && /^int(?:32|64)$/.test(format)) ||
    (type === 'number' && /^(?:float|double)$/.test(format)) ||
    ((type === 'string' || type === '') && testOf(format) !== undefined);
  return isKnown ? format : '';
}

/** Whether a text fails a format that is known. Models: kube-openapi pkg/validation/strfmt */
export function failsFormat(v: string, format: string): boolean {
  return testOf(format)?.(v) === false;
}
