// oxlint-disable-next-line import/no-unassigned-import -- @peculiar/x509 requires this polyfill
import 'reflect-metadata';
import * as x509 from '@peculiar/x509';
import { createPrivateKey, KeyObject } from 'node:crypto';
import type { Certificate } from '../../../../engine/api/certificates/Certificate.ts';
import { namesOfType } from '../../../../engine/api/certificates/Certificate.ts';
import type { CertificateSigningRequest } from '../../../../engine/api/certificates/certificatesigningrequest/fields.ts';

const ALGORITHM = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' };
const YEAR_SECONDS = 365 * 86_400;
const BACKDATE_MS = 300_000;
const { digitalSignature, keyCertSign, keyEncipherment } = x509.KeyUsageFlags;
const { clientAuth, serverAuth } = x509.ExtendedKeyUsage;

/** A certificate and its private key, as PEM. */
export interface KeyPair {
  readonly cert: string;
  readonly key: string;
}

/** The content of a certificate that the authority signs. */
interface Leaf {
  readonly subject: string | x509.Name;
  readonly publicKey: CryptoKey | x509.PublicKey;
  readonly usages: readonly string[];
  readonly alternativeNames: x509.Extension | null;
  readonly seconds: number;
}

const generateKeys = () => crypto.subtle.generateKey(ALGORITHM, true, ['sign', 'verify']);
const pemOf = (key: CryptoKey): string =>
  KeyObject.from(key).export({ type: 'pkcs8', format: 'pem' }).toString();

function validity(seconds: number) {
  return {
    notBefore: new Date(Date.now() - BACKDATE_MS),
    notAfter: new Date(Date.now() + seconds * 1000),
  };
}

/** Creates a certificate authority that is valid for ten years. */
export async function createAuthority(): Promise<KeyPair> {
  const keys = await generateKeys();
  const cert = await x509.X509CertificateGenerator.createSelfSigned({
    name: 'CN=kubarium-ca',
    keys,
    signingAlgorithm: ALGORITHM,
    ...validity(10 * YEAR_SECONDS),
    extensions: [
      new x509.BasicConstraintsExtension(true, 0, true),
      new x509.KeyUsagesExtension(keyCertSign | digitalSignature, true),
      await x509.SubjectKeyIdentifierExtension.create(keys.publicKey),
    ],
  });
  return { cert: `${cert.toString('pem')}\n`, key: pemOf(keys.privateKey) };
}

async function sign(authority: KeyPair, leaf: Leaf): Promise<string> {
  const issuer = new x509.X509Certificate(authority.cert);
  const der = new Uint8Array(
    createPrivateKey(authority.key).export({ type: 'pkcs8', format: 'der' }),
  );
  const enciphers = leaf.usages.includes('key encipherment');
  const cert = await x509.X509CertificateGenerator.create({
    subject: leaf.subject,
    publicKey: leaf.publicKey,
    issuer: issuer.subjectName,
    signingKey: await crypto.subtle.importKey('pkcs8', der, ALGORITHM, false, ['sign']),
    signingAlgorithm: ALGORITHM,
    ...validity(leaf.seconds),
    extensions: [
      new x509.BasicConstraintsExtension(false, undefined, true),
      enciphers
        ? new x509.KeyUsagesExtension(digitalSignature | keyEncipherment, true)
        : new x509.KeyUsagesExtension(digitalSignature, true),
      new x509.ExtendedKeyUsageExtension([
        leaf.usages.includes('server auth') ? serverAuth : clientAuth,
      ]),
      await x509.AuthorityKeyIdentifierExtension.create(issuer.publicKey),
      ...(leaf.alternativeNames ? [leaf.alternativeNames] : []),
    ],
  });
  return `${cert.toString('pem')}\n`;
}

/** Creates the certificate of a server on loopback, valid for a year. */
export async function createServerCertificate(authority: KeyPair): Promise<KeyPair> {
  const { publicKey, privateKey } = await generateKeys();
  const alternativeNames = new x509.SubjectAlternativeNameExtension([
    { type: 'ip', value: '127.0.0.1' },
    { type: 'dns', value: 'localhost' },
  ]);
  const leaf = {
    subject: 'CN=kube-apiserver',
    publicKey,
    usages: ['server auth'],
    alternativeNames,
    seconds: YEAR_SECONDS,
  };
  return { cert: await sign(authority, leaf), key: pemOf(privateKey) };
}

/** Parses `/CN=jane/O=dev`. Attributes that X.509 does not name are left out. */
function nameOf(text: string): x509.Name {
  const parts = text.matchAll(/\/(CN|C|ST|L|O|OU)=([^/]*)/g);
  return new x509.Name(
    Array.from(parts, ([, type, value]) => ({ [type!]: [{ utf8String: value! }] })),
  );
}

/** Creates a real certificate with the subject, issuer, names and dates of another, and its own key. */
export async function createStandIn(facts: Certificate): Promise<KeyPair> {
  const { publicKey, privateKey } = await generateKeys();
  const names = [
    ...namesOfType(facts, 'DNS').map((value) => ({ type: 'dns', value }) as const),
    ...namesOfType(facts, 'IP').map((value) => ({ type: 'ip', value }) as const),
  ];
  const cert = await x509.X509CertificateGenerator.create({
    subject: nameOf(facts.subject),
    issuer: nameOf(facts.issuer),
    publicKey,
    signingKey: privateKey,
    signingAlgorithm: ALGORITHM,
    notBefore: new Date(facts.from / 1000),
    notAfter: new Date(facts.until / 1000),
    extensions: [
      new x509.BasicConstraintsExtension(facts.isCA, undefined, true),
      ...(names.length > 0 ? [new x509.SubjectAlternativeNameExtension(names)] : []),
    ],
  });
  return { cert: `${cert.toString('pem')}\n`, key: pemOf(privateKey) };
}

/** The signers of kube-controller-manager, with the usage that each requires. */
export const SIGNERS: ReadonlyMap<string, string> = new Map([
  ['kubernetes.io/kube-apiserver-client', 'client auth'],
  ['kubernetes.io/kube-apiserver-client-kubelet', 'client auth'],
  ['kubernetes.io/kubelet-serving', 'server auth'],
]);

/** Returns the certificate for a request to one of `SIGNERS`. Throws when the signer refuses it. */
export async function signRequest(
  authority: KeyPair,
  csr: CertificateSigningRequest,
): Promise<string> {
  const {
    request: pem = '',
    signerName = '',
    usages = [],
    expirationSeconds = Infinity,
  } = csr.spec ?? {};
  const request = new x509.Pkcs10CertificateRequest(Buffer.from(pem, 'base64').toString());
  if (!(await request.verify())) throw new Error('the signature of the request is invalid');
  const required = SIGNERS.get(signerName)!;
  const invalid = usages.find(
    (u) => ![required, 'digital signature', 'key encipherment'].includes(u),
  );
  if (invalid) throw new Error(`invalid usage for this signer: ${invalid}`);
  if (!usages.includes(required)) throw new Error(`missing required usage: ${required}`);
  const { subjectName: subject, publicKey } = request;
  const groups = subject.getField('O');
  if (groups.includes('system:masters')) {
    throw new Error(`use of ${signerName} signer with system:masters group is not allowed`);
  }
  if (signerName.includes('kubelet') && groups.join() !== 'system:nodes') {
    throw new Error('subject organization is not system:nodes');
  }
  const alternativeNames = request.getExtension('2.5.29.17');
  return sign(authority, {
    subject,
    publicKey,
    usages,
    alternativeNames,
    seconds: Math.min(expirationSeconds, YEAR_SECONDS),
  });
}
