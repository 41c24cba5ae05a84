import { base64Decode } from '../../go/base64.ts';
import type { Secret } from '../core/secret/fields.ts';
import type { Certificate, ServedCertificate } from './Certificate.ts';
import type { PemBlock, PrivateKey } from './readPem.ts';
import { pemBlocks, readCertificates, readKey } from './readPem.ts';

const isCertificate = ({ label }: PemBlock): boolean => label === 'CERTIFICATE';

/** Returns whether a block holds a private key. */
export const isKey = ({ label }: PemBlock): boolean => /(?:^| )PRIVATE KEY$/.test(label);

function missingBlock(blocks: readonly PemBlock[], of: 'certificate' | 'key'): string {
  const [first, second] = blocks;
  if (!first) return `failed to find any PEM data in ${of} input`;
  const skipped = `input after skipping PEM blocks of the following types: [${blocks.map((b) => b.label).join(' ')}]`;
  if (of === 'certificate') {
    return !second && isKey(first)
      ? 'failed to find certificate PEM data in certificate input, but did find a private key; PEM inputs may have been switched'
      : `failed to find "CERTIFICATE" PEM block in certificate ${skipped}`;
  }
  return !second && isCertificate(first)
    ? 'found a certificate rather than a key in the PEM for the private key'
    : `failed to find PEM block with type ending in "PRIVATE KEY" in key ${skipped}`;
}

/** Returns whether a key from `readKey` belongs to a certificate. */
function fitsKey(certificate: Certificate, key: string): boolean {
  return key.endsWith(':') ? certificate.key.startsWith(key) : certificate.key === key;
}

const UNPARSED = 'tls: failed to parse private key';

/** Returns why Go refuses a pair whose algorithms OpenSSL knows. */
function algorithmError(certificate: Certificate, key: PrivateKey | undefined): string | undefined {
  if (certificate.unknownToGo === 'curve') return 'x509: unsupported elliptic curve';
  if (key?.unknownToGo === 'use') return 'tls: found unknown private key type in PKCS#8 wrapping';
  if (!key || key.unknownToGo) return UNPARSED;
  return certificate.unknownToGo && 'tls: unknown public key algorithm';
}

/**
 * Returns why a certificate and a key cannot be used together, or undefined. For OpenSSL it has the
 * same words and fewer reasons. Models: Go's tls.X509KeyPair
 */
export function keyPairError(
  certificatePem: string,
  keyPem: string,
  library: 'Go' | 'OpenSSL' = 'Go',
): string | undefined {
  const [certificates, keys] = [pemBlocks(certificatePem), pemBlocks(keyPem)];
  if (!certificates.some(isCertificate)) return `tls: ${missingBlock(certificates, 'certificate')}`;
  const block = keys.find(isKey);
  if (!block) return `tls: ${missingBlock(keys, 'key')}`;
  const [certificate] = readCertificates(certificatePem);
  if (!certificate) return 'x509: malformed certificate';
  const key = readKey(block);
  const unusable = library === 'Go' ? algorithmError(certificate, key) : undefined;
  if (unusable || !key) return unusable ?? UNPARSED;
  if (fitsKey(certificate, key.key)) return undefined;
  return certificate.isReal && !certificate.key.startsWith(key.key.split(':')[0]!)
    ? 'tls: private key type does not match public key type'
    : 'tls: private key does not match public key';
}

/** Returns the certificate that a server can present from a Secret, or why it cannot. */
export function secretCertificate({ metadata, data }: Secret): ServedCertificate | string {
  const pem = base64Decode(data?.['tls.crt'] ?? '');
  return (
    keyPairError(pem, base64Decode(data?.['tls.key'] ?? '')) ?? {
      pem: certificatesIn(pem),
      secret: `${metadata?.namespace}/${metadata?.name}`,
    }
  );
}

/** Returns the certificates of a text without its other blocks, such as a key. */
export function certificatesIn(pem: string): string {
  return pemBlocks(pem)
    .filter(isCertificate)
    .map((block) => block.text)
    .join('');
}

/** Returns a file's text as OpenSSL reads it, which unlike Go skips a byte order mark. */
export function withoutByteOrderMark(pem: string): string {
  return pem.replace(/^(?:\ufeff|\xef\xbb\xbf)/, '');
}
