import { base64Decode, base64Encode } from '../../go/base64.ts';
import { EPOCH } from '../../sim/time.ts';

const MARK = 'A placeholder from Kubarium, without cryptography. ';

/** The subject of the cluster's certificate authority. */
export const CLUSTER_CA = '/CN=kubernetes';

/** The subject of etcd's authority. */
export const ETCD_CA = '/CN=etcd-ca';

/** A day in µs. */
export const DAY_US = 86_400e6;

/** The time for which kubeadm's certificates are valid. */
export const YEAR_US = 365 * DAY_US;

/** The content of a placeholder for a key, a request or a certificate. Times are in µs. */
export interface Placeholder {
  /** Identifies the key pair. */
  readonly key: string;
  /** `/CN=jane/O=dev`. */
  readonly subject?: string;
  readonly issuer?: string;
  readonly from?: number;
  readonly until?: number;
  /** Alternative names: `DNS:example.com`, `IP:10.0.0.1`. */
  readonly names?: readonly string[];
  /** Without it, a certificate that names itself as its issuer is an authority. */
  readonly isCA?: boolean;
  /** The `key` of the issuer. Without it, only the issuer's name counts. */
  readonly issuerKey?: string;
}

/** Returns a block of PEM. */
export function pemText(label: string, base64: string): string {
  return `-----BEGIN ${label}-----\n${base64.replace(/.{1,64}/g, '$&\n')}-----END ${label}-----\n`;
}

/** Returns a placeholder as PEM. */
export function toPem(label: string, content: Placeholder): string {
  return pemText(label, base64Encode(MARK + JSON.stringify(content)));
}

/** The cluster's authority. */
export const AUTHORITY: Placeholder = {
  key: CLUSTER_CA,
  subject: CLUSTER_CA,
  issuer: CLUSTER_CA,
  from: EPOCH,
  until: EPOCH + 10 * YEAR_US,
};

/** Its `ca.crt`: the same text wherever the cluster hands it out. */
export const AUTHORITY_PEM = toPem('CERTIFICATE', AUTHORITY);

/** Returns the bytes of the first PEM block with a label, one in each character. */
export function pemBytes(label: string, pem: string): string {
  return base64Decode(pem.split(`-----BEGIN ${label}-----`)[1]?.split('-----')[0] ?? '');
}

/** Decodes UTF-8 that has one byte in each character; undefined when it is invalid. */
export function utf8Text(bytes: string): string | undefined {
  try {
    return decodeURIComponent(
      bytes.replace(/[%\x80-\xff]/g, (byte) => `%${byte.charCodeAt(0).toString(16)}`),
    );
  } catch {
    return undefined;
  }
}

/** A user can edit a placeholder, so the types of its fields are checked. */
function isPlaceholder({ key, subject, issuer, issuerKey, from, until, names = [] }: Placeholder) {
  const texts = [key, subject ?? '', issuer ?? '', issuerKey ?? '', ...names];
  const hasTimes = [from ?? 0, until ?? 0].every(
    (us) => Number.isFinite(us) && us >= 0 && us < 3e17,
  );
  return hasTimes && Array.isArray(names) && texts.every((text) => typeof text === 'string');
}

/** The API server's warning at the approval of a request that no controller here signs. */
export const NOT_SIGNED =
  'not modelled: signing certificates in the browser; "kubarium serve" signs them';

/** Returns the content of a placeholder; undefined for any other text. */
export function fromPem(label: string, pem: string): Placeholder | undefined {
  const bytes = pemBytes(label, pem);
  if (!bytes.startsWith(MARK)) return undefined;
  try {
    const content = JSON.parse(utf8Text(bytes.slice(MARK.length)) ?? '') as Placeholder;
    return isPlaceholder(content) ? content : undefined;
  } catch {
    return undefined;
  }
}

/** Returns the values of an attribute of the subject: `CN`, `O`. */
export function subjectValues(
  { subject = '' }: Pick<Placeholder, 'subject'>,
  name: string,
): readonly string[] {
  return subject
    .split('/')
    .flatMap((part) => (part.startsWith(`${name}=`) ? part.slice(name.length + 1) : []));
}
