import { createPrivateKey, generateKeyPairSync, KeyObject, X509Certificate } from 'node:crypto';
import { expect, it } from 'vitest';
import { keyPairError } from '../../../../engine/api/certificates/keyPair.ts';
import { readCertificates } from '../../../../engine/api/certificates/readPem.ts';
import { certificateProblems } from '../../../../engine/api/certificates/verify.ts';
import { createAuthority, createServerCertificate } from './certificates.ts';

const { X509CertificateGenerator } = await import('@peculiar/x509');
const [authority, other] = await Promise.all([createAuthority(), createAuthority()]);
const server = await createServerCertificate(authority);

const pemOf = (key: KeyObject, type: 'pkcs1' | 'pkcs8' | 'sec1'): string =>
  key.export({ type, format: 'pem' }).toString();

it('[NW62] the engine reads a real certificate as Node does', () => {
  const { validFrom, validTo } = new X509Certificate(server.cert);
  expect(readCertificates(server.cert + authority.cert)).toMatchObject([
    {
      subject: '/CN=kube-apiserver',
      issuer: '/CN=kubarium-ca',
      names: ['IP:127.0.0.1', 'DNS:localhost'],
      from: Date.parse(validFrom) * 1000,
      until: Date.parse(validTo) * 1000,
      isCA: false,
    },
    { isCA: true },
  ]);
});

it('[NW60] an authority with the same name and another key is not the issuer', () => {
  const problems = (authorities: string, chain = server.cert, now = Date.now() * 1000) =>
    certificateProblems(readCertificates(chain), '127.0.0.1', now, { authorities });
  expect(problems(authority.cert)).toEqual([]);
  expect(problems(server.cert)).toEqual([]);
  expect(problems(other.cert)).toEqual(['unknownIssuer']);
  expect(problems('', server.cert + authority.cert)).toEqual(['selfSignedRoot']);
  expect(problems(authority.cert, server.cert, 0)).toEqual(['notYetValid']);
  expect(problems(authority.cert, authority.cert)).toEqual(['wrongName']);
});

it('[NW62] a real key fits its own certificate, in each format', async () => {
  const exponent = Uint8Array.of(1, 0, 1);
  const rsa = {
    name: 'RSASSA-PKCS1-v1_5',
    hash: 'SHA-256',
    modulusLength: 1024,
    publicExponent: exponent,
  };
  const keys = await crypto.subtle.generateKey(rsa, true, ['sign', 'verify']);
  const made = await X509CertificateGenerator.createSelfSigned({
    name: 'CN=a',
    keys,
    signingAlgorithm: rsa,
  });
  const [cert, key] = [made.toString('pem'), KeyObject.from(keys.privateKey)];
  const stranger = generateKeyPairSync('rsa', { modulusLength: 1024 }).privateKey;
  expect([
    keyPairError(cert, pemOf(key, 'pkcs1')),
    keyPairError(cert, pemOf(key, 'pkcs8')),
    keyPairError(server.cert, server.key),
    keyPairError(server.cert, pemOf(createPrivateKey(server.key), 'sec1')),
    keyPairError(cert, pemOf(stranger, 'pkcs8')),
    keyPairError(server.cert, other.key),
    keyPairError(cert, server.key),
    keyPairError(cert.replace(/\n.*\n/, '\n'), server.key),
    keyPairError(cert, server.key.replace(/\n.*\n/, '\n')),
  ]).toEqual([
    ...Array.from({ length: 4 }),
    'tls: private key does not match public key',
    'tls: private key does not match public key',
    'tls: private key type does not match public key type',
    'x509: malformed certificate',
    'tls: failed to parse private key',
  ]);
});
