import { checkLength } from '../../../../engine/shell/limits.ts';
import { randomUuid } from '../../../../engine/shell/system/KernelFiles.ts';
import { byteLength } from '../../../../engine/go/bytes.ts';
import { base64Bytes } from '../../../../engine/go/base64.ts';
import type { Functions } from '../../../../engine/go/template/templateValues.ts';
import { Int, takes, TemplateLimit, typed } from '../../../../engine/go/template/templateValues.ts';
import { DAY_US, fromPem, toPem } from '../../../../engine/api/certificates/placeholders.ts';
import { bcrypt } from './bcrypt.ts';

/** What the functions need from outside of a chart. */
export interface Surroundings {
  /** Returns a seeded random number in [0, 1). */
  readonly random: () => number;
  /** The cluster's clock, in µs. */
  readonly now: number;
  readonly warn: (text: string) => void;
}

interface Certificate {
  readonly Cert: string;
  readonly Key: string;
}

const HASHES_MAX = 20;
const PRINTABLE = Array.from({ length: 95 }, (_, i) => String.fromCharCode(32 + i));
const KEY_LABELS = new Map(
  Object.entries({ '': 'RSA ', rsa: 'RSA ', dsa: 'DSA ', ecdsa: 'EC ', ed25519: '' }),
);

function prefixed(type: string, list: unknown): readonly string[] {
  return Array.isArray(list) ? list.map((name) => `${type}:${name}`) : [];
}

/** Keys and certificates are placeholders, as those of the terminal's `openssl`. */
function certificateFunctions(s: Surroundings): Functions {
  const newKey = (): string => {
    s.warn(
      'Warning: not modelled: cryptography; the keys and certificates of the chart are placeholders',
    );
    return randomUuid(s);
  };
  const issue = (
    name: string,
    days: number,
    authority?: Certificate,
    names?: readonly string[],
  ): Certificate => {
    const [key, subject] = [newKey(), `/CN=${name}`];
    const signer = fromPem('CERTIFICATE', authority?.Cert ?? '') ?? { key, subject };
    const signature = { issuer: signer.subject, issuerKey: signer.key };
    const dates = { from: s.now, until: s.now + days * DAY_US };
    const content = { key, subject, ...signature, ...dates, names, isCA: !names };
    const pair = { Cert: toPem('CERTIFICATE', content), Key: toPem('RSA PRIVATE KEY', { key }) };
    return typed(pair, { name: 'sprig.certificate', kind: 'struct' });
  };
  const forNames = (
    name: string,
    ...[ips, hosts, days, authority]: [unknown, unknown, number, Certificate?]
  ) => issue(name, days, authority, [...prefixed('DNS', hosts), ...prefixed('IP', ips)]);
  return {
    genPrivateKey: takes('string', (type: string) =>
      KEY_LABELS.has(type)
        ? toPem(`${KEY_LABELS.get(type)}PRIVATE KEY`, { key: newKey() })
        : `Unknown type ${type}`,
    ),
    genCA: takes('string int', issue),
    genSelfSignedCert: takes('string list list int', forNames),
    genSignedCert: takes('string list list int sprig.certificate', forNames),
  };
}

/** Returns the functions with random results. Models: Masterminds/sprig crypto.go */
export function secretFunctions(s: Surroundings): Functions {
  const below = (n: number): number => Math.floor(s.random() * n);
  const several = <T>(length: number, make: () => T): T[] => {
    checkLength(length);
    return Array.from({ length }, make);
  };
  const bytes = (length: number) => Uint8Array.from(several(length, () => below(256)));
  const drawing = (kind: RegExp) => {
    const all = PRINTABLE.filter((c) => kind.test(c));
    return takes('int', (n: number) => several(n, () => all[below(all.length)]).join(''));
  };
  let hashes = 0;
  const hash = (password: string): string => {
    if (++hashes > HASHES_MAX) throw new TemplateLimit(`more than ${HASHES_MAX} hashes of bcrypt`);
    if (byteLength(password) <= 72) return bcrypt(password, bytes(16));
    return 'failed to encrypt string with bcrypt: bcrypt: password length exceeds 72 bytes';
  };
  return {
    ...certificateFunctions(s),
    randAlphaNum: drawing(/[a-z\d]/i),
    randAlpha: drawing(/[a-z]/i),
    randNumeric: drawing(/\d/),
    randAscii: drawing(/./),
    randBytes: takes('int', (n: number) => base64Bytes(bytes(n))),
    randInt: takes('int int', (min: number, max: number) => {
      if (max <= min) throw new Error('invalid argument to Intn');
      return new Int(min + below(max - min));
    }),
    shuffle: takes('string', (text: string) =>
      Array.from(text, (c) => [s.random(), c] as const)
        .sort(([a], [b]) => a - b)
        .map(([, c]) => c)
        .join(''),
    ),
    uuidv4: takes('', () => randomUuid(s)),
    bcrypt: takes('string', hash),
    htpasswd: takes('string string', (user: string, password: string) =>
      user.includes(':') ? `invalid username: ${user}` : `${user}:${hash(password)}`,
    ),
  };
}
