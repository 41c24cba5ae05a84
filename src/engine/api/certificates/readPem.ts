import { parseRfc3339 } from '../../sim/rfc3339.ts';
import type { Certificate } from './Certificate.ts';
import type { DerElement } from './der.ts';
import { bytesOf, elementsOf, derFields, hexOf } from './der.ts';
import type { Placeholder } from './placeholders.ts';
import { fromPem, pemBytes, utf8Text } from './placeholders.ts';
import { base64ErrorAt } from '../../go/base64.ts';
import { ed25519PublicKey } from './ed25519.ts';

/** A block of PEM. `text` includes its first and last line. */
export interface PemBlock {
  readonly label: string;
  readonly text: string;
}

/** Object identifiers, in hexadecimal. */
const ATTRIBUTES: Readonly<Record<string, string>> = {
  '550403': 'CN',
  '550405': 'serialNumber',
  '550406': 'C',
  '550407': 'L',
  '550408': 'ST',
  '55040a': 'O',
  '55040b': 'OU',
  '2a864886f70d010901': 'emailAddress',
};
const RSA = '2a864886f70d010101';
const EC = '2a8648ce3d0201';
const ED25519 = '2b6570';

/** The algorithms of keys that Go's TLS can use, and its curves: P-224, P-256, P-384, P-521. */
const GO_TYPES = [RSA, EC, ED25519];
const GO_CURVES = ['2b81040021', '2a8648ce3d030107', '2b81040022', '2b81040023'];
const X25519 = '2b656e';

const NAME_TYPES: Readonly<Record<number, string>> = { 0x81: 'email', 0x82: 'DNS', 0x86: 'URI' };
const IP_ADDRESS = 0x87;

/** Returns whether the lines between the markers are headers and then base64. */
function isBody(lines: readonly string[]): boolean {
  const first = lines.findIndex((line) => !line.includes(':'));
  const data =
    first < 0
      ? ''
      : lines
          .slice(first)
          .join('')
          .replace(/[ \t\r]/g, '');
  return base64ErrorAt(data) === undefined;
}

/** Returns the blocks of a text. Each marker is a whole line. Models: Go's encoding/pem */
export function pemBlocks(pem: string): readonly PemBlock[] {
  const lines = pem.split('\n').map((line) => line.trimEnd());
  const blocks: PemBlock[] = [];
  let begin = -1;
  for (const [i, line] of lines.entries()) {
    if (line.startsWith('-----BEGIN ')) begin = i;
    if (!line.startsWith('-----END ')) continue;
    const label = line.slice('-----END '.length, -5);
    const isPair = line.endsWith('-----') && lines[begin] === `-----BEGIN ${label}-----`;
    if (isPair && isBody(lines.slice(begin + 1, i)))
      blocks.push({ label, text: `${lines.slice(begin, i + 1).join('\n')}\n` });
    begin = -1;
  }
  return blocks;
}

/** Returns a distinguished name as `/CN=jane/O=dev`. */
export function distinguishedName(name: DerElement | undefined): string {
  return elementsOf(name)
    .flatMap((set) => elementsOf(set).map(elementsOf))
    .map(([type, value]) => {
      const text = value?.content ?? '';
      return `/${ATTRIBUTES[hexOf(type)] ?? hexOf(type)}=${utf8Text(text) ?? text}`;
    })
    .join('');
}

function timeOf(time: DerElement | undefined): number {
  const text = time?.content ?? '';
  const century = text.length > 13 ? '' : text < '50' ? '20' : '19';
  const iso = (century + text).replace(/^(\d{4})(..)(..)(..)(..)(..)Z$/, '$1-$2-$3T$4:$5:$6Z');
  return parseRfc3339(iso) ?? NaN;
}

/** Returns an alternative name as `DNS:example.com`. */
export function alternativeName(name: DerElement): string {
  if (name.tag !== IP_ADDRESS) return `${NAME_TYPES[name.tag] ?? 'other'}:${name.content}`;
  const isV4 = name.content.length === 4;
  return `IP:${isV4 ? bytesOf(name).join('.') : hexOf(name).replace(/.{4}(?!$)/g, '$&:')}`;
}

/** A real key is identified by its type and the end of its modulus or public point. */
function keyName(type: string, number?: DerElement): string {
  return `${type}:${hexOf(number).slice(-40)}`;
}

function publicKey(info: DerElement | undefined): string {
  const [algorithm, bits] = elementsOf(info);
  const type = hexOf(elementsOf(algorithm)[0]);
  return keyName(type, type === RSA ? derFields(bits?.content.slice(1))[0] : bits);
}

/** Returns which part of a key's algorithm identifier Go does not know. */
function unknownPart([type, curve]: readonly DerElement[]): Certificate['unknownToGo'] {
  if (!GO_TYPES.includes(hexOf(type))) return 'algorithm';
  return hexOf(type) === EC && !GO_CURVES.includes(hexOf(curve)) ? 'curve' : undefined;
}

/** Models: RFC 5280, 4.1. Signatures are not checked. */
function realCertificate(bytes: string): Certificate | undefined {
  const [signed, , signature] = derFields(bytes);
  const fields = elementsOf(signed);
  const [, , issuer, validity, subject, key, ...rest] = fields.slice(
    fields[0]?.tag === 0xa0 ? 1 : 0,
  );
  const [from = NaN, until = NaN] = elementsOf(validity).map(timeOf);
  if (!signature || !key || Number.isNaN(from + until)) return undefined;
  const extensions = derFields(rest.find((e) => e.tag === 0xa3)?.content).map(elementsOf);
  const extension = (id: string) => extensions.find(([t]) => hexOf(t) === id)?.at(-1)?.content;
  const keyId = hexOf(elementsOf({ content: extension('551d0e') ?? '' })[0]);
  const issuerKeyId = hexOf(derFields(extension('551d23')).find((e) => e.tag === 0x80));
  const unknownToGo = unknownPart(elementsOf(elementsOf(key)[0]));
  return {
    key: publicKey(key),
    subject: distinguishedName(subject),
    issuer: distinguishedName(issuer),
    from,
    until,
    names: derFields(extension('551d11')).map(alternativeName),
    isCA: derFields(extension('551d13'))[0]?.content === '\xff',
    ...(keyId && { keyId }),
    ...(issuerKeyId && { issuerKeyId }),
    isReal: true,
    ...(unknownToGo && { unknownToGo }),
  };
}

/** Returns the facts of a placeholder. */
export function placeholderCertificate(p: Placeholder): Certificate {
  const { key, subject = '', issuer = '', from = 0, until = 0, names = [], issuerKey } = p;
  const facts = { key, subject, issuer, from, until, names, isCA: p.isCA ?? subject === issuer };
  return { ...facts, keyId: key, ...(issuerKey && { issuerKeyId: issuerKey }) };
}

/** Returns the certificates of a text, up to the first one that is malformed. */
export function readCertificates(pem: string): readonly Certificate[] {
  const out: Certificate[] = [];
  for (const { label, text } of pemBlocks(pem)) {
    if (label !== 'CERTIFICATE') continue;
    const content = fromPem(label, text);
    const one = content ? placeholderCertificate(content) : realCertificate(pemBytes(label, text));
    if (!one) break;
    out.push(one);
  }
  return out;
}

/** The facts of a private key. */
export interface PrivateKey {
  /** The `key` of its certificates. A real key that does not hold its public part has only its type, with the colon. */
  readonly key: string;
  /** Go cannot parse it, or can and has no use for it in TLS. */
  readonly unknownToGo?: 'format' | 'use' | undefined;
}

function privateKey(fields: readonly DerElement[]): PrivateKey | undefined {
  const [version, second, third] = fields;
  const tagged = (tag: number) => elementsOf(fields.find((e) => e.tag === tag))[0];
  if (version?.tag !== 2) return undefined;
  if (fields.length > 8) return { key: keyName(RSA, second) };
  if (second?.tag === 4) {
    const isKnown = GO_CURVES.includes(hexOf(tagged(0xa0)));
    return { key: keyName(EC, tagged(0xa1)), unknownToGo: isKnown ? undefined : 'format' };
  }
  if (second?.tag !== 0x30 || !third) return undefined;
  const type = hexOf(elementsOf(second)[0]);
  const unknownToGo = unknownPart(elementsOf(second)) && (type === X25519 ? 'use' : 'format');
  if (type === ED25519)
    return { key: `${type}:${ed25519PublicKey(bytesOf(elementsOf(third)[0])).slice(-40)}` };
  const key =
    type === RSA || type === EC ? privateKey(derFields(third.content))?.key : keyName(type);
  return key === undefined ? undefined : { key, unknownToGo };
}

/** Returns the facts of a private key; undefined when it is malformed or encrypted. Models: PKCS #1, PKCS #8, SEC 1 */
export function readKey({ label, text }: PemBlock): PrivateKey | undefined {
  return fromPem(label, text) ?? privateKey(derFields(pemBytes(label, text)));
}
