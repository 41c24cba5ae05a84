import type { Placeholder } from '../../../engine/api/certificates/placeholders.ts';
import { DAY_US, toPem } from '../../../engine/api/certificates/placeholders.ts';
import { readCertificates } from '../../../engine/api/certificates/readPem.ts';
import type { ToolContext, Wait } from '../../../engine/shell/Tool.ts';
import { NotModelled, ToolError } from '../../../engine/shell/ToolError.ts';
import type { Options } from '../../../engine/shell/tools/options.ts';
import { parseRfc3339 } from '../../../engine/sim/rfc3339.ts';
import { Config } from './Config.ts';
import type { Extensions } from './extensions.ts';
import { readExtensions, sectionExtensions } from './extensions.ts';
import {
  CERTIFICATE,
  KEY,
  readCertificate,
  readPlaceholder,
  REQUEST,
  writeKey,
} from './pemFiles.ts';
import { printCertificate, printRequest } from './print.ts';
import { askSubject, givenSubject } from './subject.ts';
import { subjectText } from './names.ts';

/** The end of the year 9999 in µs, the last time that a certificate can hold. */
const LAST_US = 253_402_300_799e6;

function timeOption(c: ToolContext, o: Options, name: string): number | undefined {
  const text = o.value(name);
  if (text === undefined) return undefined;
  if (text === 'today') return c.now;
  const iso = text.replace(
    /^(\d\d)?(\d\d)(..)(..)(..)(..)(..)Z$/,
    (_, century = '20', ...p: string[]) =>
      `${century}${p[0]}-${p[1]}-${p[2]}T${p[3]}:${p[4]}:${p[5]}Z`,
  );
  const us = iso === text ? NaN : (parseRfc3339(iso) ?? NaN);
  if (us >= 0) return us;
  throw new ToolError(`-${name}: the date must be in the format [CC]YYMMDDHHMMSSZ, from 1970 on`);
}

function validity(c: ToolContext, o: Options): Pick<Placeholder, 'from' | 'until'> {
  const days = o.value('days') ?? '30';
  if (!/^-?\d+$/.test(days)) throw new ToolError(`Can't parse "${days}" as a number`);
  const from = timeOption(c, o, 'not_before') ?? c.now;
  const until = timeOption(c, o, 'not_after') ?? c.now + Number(days) * DAY_US;
  if (until < from) throw new ToolError('Error: end date before start date');
  if (until > LAST_US) throw new ToolError('Error setting notAfter certificate field');
  return { from, until };
}

function authorityOf(c: ToolContext, o: Options): Placeholder {
  const { facts } = readCertificate(c, o.value('CA'));
  if (facts.isReal) throw new NotModelled('signing with a real authority');
  if (readPlaceholder(c, KEY, o.value('CAkey') ?? o.value('CA')).key !== facts.key)
    throw new ToolError('CA certificate and CA private key do not match');
  return facts;
}

/** Makes a certificate, signed by `-CA` or else by itself. */
function sign(c: ToolContext, o: Options, content: Placeholder): number {
  const { subject: issuer, key: issuerKey } = o.has('CA') ? authorityOf(c, o) : content;
  const pem = toPem(CERTIFICATE, { isCA: false, ...content, issuer, issuerKey, ...validity(c, o) });
  return printCertificate(c, o, readCertificates(pem)[0]!, pem);
}

/** A certificate has the extensions of its request only with `-copy_extensions`. */
function copied(o: Options, request: Placeholder): Placeholder {
  const { key, subject } = request;
  return o.value('copy_extensions')?.startsWith('copy') ? request : { key, subject };
}

function readConfig(c: ToolContext, path: string | undefined): Config | undefined {
  return path === undefined ? undefined : new Config(c.files.read(path), path);
}

/** The usual configuration makes every certificate of `req` an authority. */
function requestedExtensions(
  o: Options,
  config: Config | undefined,
  isCertificate: boolean,
): Extensions {
  const setting = isCertificate ? 'x509_extensions' : 'req_extensions';
  const name = o.value('extensions') ?? config?.value('req', setting);
  const file =
    config ?? new Config('[v3_req]\nbasicConstraints=CA:FALSE\n[v3_ca]\nbasicConstraints=CA:TRUE');
  const lines = new Config(o.values('addext').join('\n'), '-addext').section('default')!;
  return {
    ...sectionExtensions(file, name ?? (isCertificate && !config ? 'v3_ca' : undefined)),
    ...readExtensions(lines, file, 'Error checking extensions defined using -addext'),
  };
}

function keyOf(c: ToolContext, o: Options, config: Config | undefined): string {
  if (o.has('key')) return readPlaceholder(c, KEY, o.value('key')).key;
  if (!o.has('nodes') && config?.value('req', 'encrypt_key') !== 'no')
    c.err('openssl: not modelled: pass phrases; the key is written as with -nodes\n');
  return writeKey(c, o.value('keyout') ?? config?.value('req', 'default_keyfile') ?? 'privkey.pem');
}

/** `openssl req`: makes or prints a request, or makes a certificate at once. */
export function req(c: ToolContext, o: Options): Wait | number | void {
  const isCertificate = o.has('x509') || o.has('CA');
  const isNew = o.has('new') || o.has('newkey') || (isCertificate && !o.has('in'));
  if (!isNew && !isCertificate)
    return printRequest(c, o, readPlaceholder(c, REQUEST, o.value('in')));
  if (Number(o.value('days')) <= 0)
    throw new ToolError(`req: Non-positive number "${o.value('days')}" for option -days`);
  const config = readConfig(c, o.value('config'));
  const extensions = requestedExtensions(o, config, isCertificate);
  if (!isNew)
    return sign(c, o, { ...copied(o, readPlaceholder(c, REQUEST, o.value('in'))), ...extensions });
  const subject = o.has('subj')
    ? givenSubject(c, o.value('subj')!)
    : askSubject(c, config, o.has('batch'));
  if (subject === undefined) return { input: 'line' };
  const request = { key: keyOf(c, o, config), subject, ...extensions };
  return isCertificate ? sign(c, o, request) : printRequest(c, o, request);
}

/** `openssl x509`: signs a request, or prints a certificate. */
export function x509(c: ToolContext, o: Options): number {
  if (!o.has('req')) {
    if (['CA', 'key', 'new', 'days', 'extfile'].some((name) => o.has(name)))
      throw new NotModelled('signing without -req');
    const { facts, pem } = readCertificate(c, o.value('in'));
    return printCertificate(c, o, facts, pem);
  }
  const request = readPlaceholder(c, REQUEST, o.value('in'));
  const file = readConfig(c, o.value('extfile'));
  const name = o.value('extensions') ?? file?.value('default', 'extensions') ?? 'default';
  const extensions = file && sectionExtensions(file, name);
  c.err(`Certificate request self-signature ok\nsubject=${subjectText(request.subject ?? '')}\n`);
  if (!o.has('CA') && !o.has('key'))
    throw new ToolError(
      'We need a private key to sign with, use -key or -CAkey or -CA with private key',
    );
  const { key } = o.has('CA') ? request : readPlaceholder(c, KEY, o.value('key'));
  return sign(c, o, { ...copied(o, request), key, ...extensions });
}
