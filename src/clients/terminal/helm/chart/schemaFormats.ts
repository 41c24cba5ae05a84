// Why a text is not of a JSON Schema's `format`. Messages: github.com/santhosh-tekuri/jsonschema

import { parseAddress } from '../../../../engine/api/apiextensions/cel/functions/parseAddress.ts';
import { goTimeError } from '../../../../engine/api/fields/goTime.ts';
import { goQuote } from '../../../../engine/go/goQuote.ts';
import { patternMistake } from '../../../../engine/go/regexp.ts';
import { urlMistake } from '../../../../engine/go/url.ts';

/** Empty, false or undefined when the text is valid. */
type Why = string | false | undefined;

const within = (what: string, why: Why): Why => why && `invalid ${what}: ${why}`;

function stray(text: string, forbidden: RegExp, word = 'invalid'): Why {
  const [found] = forbidden.exec(text) ?? [];
  return (
    found &&
    `${word} character '${found === "'" ? "\\'" : found === '"' ? found : goQuote(found).slice(1, -1)}'`
  );
}

function date(text: string): Why {
  const [, year, month, day] = /^(\d{4})-(\d\d)-(\d\d)$/.exec(text) ?? [];
  const noon = new Date(`${text}T12:00:00Z`);
  if (year && noon.getUTCMonth() + 1 === Number(month) && noon.getUTCDate() === Number(day))
    return undefined;
  // A date is read as the start of a time.
  const why = goTimeError(text, false).replace('T15:04:05Z07:00"', '"');
  const start = `parsing time ${goQuote(text)}`;
  if (year && why.endsWith('as "T"')) return `${start}: day out of range`;
  return /^\d{4}-(?:0[1-9]|1[0-2])-\d\d./s.test(text)
    ? `${start}: extra text: ${goQuote(text.slice(10))}`
    : why;
}

function time(text: string): Why {
  if (text.length < 9) return 'less than 9 characters long';
  if (!/^..:..:/s.test(text)) return 'missing colon in correct place';
  const parts = /^(\d\d):(\d\d):(\d\d)(\.\d*)?(.*)$/s.exec(text);
  if (!parts) return 'invalid hour/min/sec';
  const [hour = 0, minute = 0, second = 0] = parts.slice(1, 4).map(Number);
  if (hour > 23 || minute > 59 || second > 60) return 'hour/min/sec out of range';
  const zone = parts[5]!.replace(/^z$/i, '+00:00');
  const offset = Number(zone.slice(0, 3)) * 60 + Number(zone[0]! + zone.slice(4));
  return (
    (parts[4] === '.' && 'no digits in second fraction') ||
    (zone.length !== 6 && 'offset must be 6 characters long') ||
    (!/^[+-]/.test(zone) && 'offset must begin with plus/minus') ||
    (zone[3] !== ':' && 'missing colon in offset in correct place') ||
    (!/^.\d\d:\d\d$/.test(zone) && 'invalid hour/min in offset') ||
    (!/^.(?:[01]\d|2[0-3]):[0-5]/.test(zone) && 'hour/min in offset out of range') ||
    (second === 60 && (hour * 60 + minute - offset + 1) % 1440 !== 0 && 'invalid leap second')
  );
}

const dateTime = (text: string): Why =>
  (text.length < 20 && 'less than 20 characters long') ||
  (!/t/i.test(text[10]!) && '11th character must be t or T') ||
  within('date element', date(text.slice(0, 10))) ||
  within('time element', time(text.slice(11)));

/** Checks numbers with units, such as `1H30M`, against the units in their order. */
function amounts(text: string, units: string): Why {
  let last = -1;
  for (const [whole, digits, unit = ''] of text.matchAll(/(\d*)(\D?)/g)) {
    if (whole === '') break;
    if (digits === '' || unit === '') return digits === '' ? 'missing number' : 'missing unit';
    if (!units.includes(unit)) return `invalid unit '${unit}'`;
    if (units.indexOf(unit) <= last) return `unit '${unit}' out of order`;
    last = units.indexOf(unit);
  }
  return undefined;
}

function duration(text: string): Why {
  if (!/^P./s.test(text)) return text === 'P' ? 'nothing after P' : 'must start with P';
  if (text.endsWith('W'))
    return text === 'PW' ? 'no number in week' : !/^P\d+W$/.test(text) && 'invalid week';
  const [days = '', hours, more] = text.slice(1).split('T');
  return (
    amounts(days, 'YMD') ||
    amounts(hours ?? '', 'HMS') ||
    ((hours === '' || more === '') && 'no time elements') ||
    (more !== undefined && 'more than one T')
  );
}

const label = (text: string): Why =>
  ((text === '' || text.length > 63) && 'label must be 1 to 63 characters long') ||
  (text.startsWith('-') && 'label starts with hyphen') ||
  (text.endsWith('-') && 'label ends with hyphen') ||
  stray(text, /[^a-zA-Z\d-]/u);

function hostname(text: string): Why {
  const name = text.replace(/\.$/, '');
  return name.length > 253
    ? 'more than 253 characters long'
    : name.split('.').map(label).find(Boolean);
}

const octet = (text: string): Why =>
  (/^0./s.test(text) && 'leading zeros') ||
  (!/^[+-]?\d+$/.test(text) && `strconv.Atoi: parsing ${goQuote(text)}: invalid syntax`) ||
  ((Number(text) < 0 || Number(text) > 255) && 'decimal must be between 0 and 255');

function ipv4(text: string): Why {
  const octets = text.split('.');
  return octets.length === 4 ? octets.map(octet).find(Boolean) : 'expected four decimals';
}

function ipv6(text: string): Why {
  if (!text.includes(':')) return 'missing colon';
  try {
    return parseAddress(text).zone !== '' && 'zone id is not a part of ipv6 address';
  } catch (error) {
    return (error as Error).message;
  }
}

function mailbox(text: string): Why {
  if (text.length > 64) return 'local part more than 64 characters long';
  if (/^".*"$/s.test(text))
    return (
      /["\\]/.test(text.slice(1, -1)) &&
      'backslash and quote are not allowed within quoted local part'
    );
  return (
    (text.startsWith('.') && 'starts with dot') ||
    (text.endsWith('.') && 'ends with dot') ||
    (text.includes('..') && 'consecutive dots') ||
    stray(text, /[^\w.!#$%&'*+/=?^`{|}~-]/u)
  );
}

function domain(text: string): Why {
  const [, isV6, address] = /^\[(IPv6:)?(.*)\]$/s.exec(text) ?? [];
  if (address === undefined) return within('domain', hostname(text));
  return isV6 ? within('ipv6 address', ipv6(address)) : within('ipv4 address', ipv4(address));
}

function email(text: string): Why {
  if (text.length > 254) return 'more than 255 characters long';
  const at = text.lastIndexOf('@');
  return at < 0 ? 'missing @' : mailbox(text.slice(0, at)) || domain(text.slice(at + 1));
}

function uuid(text: string): Why {
  const groups = text.split('-');
  if (groups.length !== 5) return 'must have 5 elements';
  return [8, 4, 4, 4, 12]
    .map((length, i) =>
      groups[i]!.length === length
        ? stray(groups[i]!, /[^\da-fA-F]/u, 'non-hex')
        : `element ${i + 1} must be ${length} characters long`,
    )
    .find(Boolean);
}

/** The check of each format that is modelled. */
export const FORMATS = new Map<string, (text: string) => Why>([
  ...Object.entries({ date, duration, email, hostname, ipv4, ipv6, time, uuid }),
  ['date-time', dateTime],
  ['regex', patternMistake],
  ['uri', (text) => urlMistake(text) || (!/^[a-z][a-z\d+.-]*:/i.test(text) && 'relative url')],
  ['uri-reference', (text) => (text.includes('\\') ? 'contains \\' : urlMistake(text))],
]);
