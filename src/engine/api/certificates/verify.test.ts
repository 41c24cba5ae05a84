import { expect, it } from 'vitest';
import type { Placeholder } from './placeholders.ts';
import { toPem } from './placeholders.ts';
import { readCertificates } from './readPem.ts';
import { certificateProblems } from './verify.ts';

function pem(name: string, more: Partial<Placeholder> = {}): string {
  const subject = `/CN=${name}`;
  return toPem('CERTIFICATE', { key: name, subject, issuer: subject, from: 0, until: 9, ...more });
}

function problems(chain: string, host: string, authorities = chain, needsAlternativeNames = false) {
  const trust = { authorities, needsAlternativeNames };
  return certificateProblems(readCertificates(chain), host, 5, trust).join();
}

it.each([
  ['DNS:*.a.test', 'B.a.test.', ''],
  ['DNS:*.a.test', 'a.test', 'wrongName'],
  ['DNS:*.a.test', 'c.b.a.test', 'wrongName'],
  ['DNS:*.test', 'a.test', 'wrongName'],
  ['IP:10.0.0.1', '10.0.0.1', ''],
  ['DNS:10.0.0.1', '10.0.0.1', 'wrongName'],
  ['DNS:b.test', 'common.test', 'wrongName'],
])('[NW60] the name %s for the host %s', (name, host, expected) => {
  expect(problems(pem('common.test', { names: [name] }), host)).toBe(expected);
});

it('[NW60] only some clients read the common name', () => {
  expect(problems(pem('a'), 'a')).toBe('');
  expect(problems(pem('a'), 'a', pem('a'), true)).toBe('commonNameOnly');
});

it('[NW60] a chain leads through authorities to a trusted one', () => {
  const leaf = pem('a', { issuer: '/CN=middle' });
  const middle = (more: Partial<Placeholder>) => pem('middle', { issuer: '/CN=root', ...more });
  expect(problems(leaf + middle({ isCA: true }), 'a', pem('root'))).toBe('');
  expect(problems(leaf, 'a', pem('root'))).toBe('unknownIssuer');
  expect(problems(leaf + middle({}), 'a', pem('root'))).toBe('issuerNotCA');
  expect(problems(leaf + middle({ isCA: true, until: 4 }), 'a', pem('root'))).toBe('expired');
  expect(problems(leaf + middle({ isCA: true, issuer: '/CN=a' }), 'a', '')).not.toBe('');
  expect(problems(pem('a'), 'a', pem('a', { key: 'older' }))).toBe('selfSigned');
});

it('[NW62] a placeholder with fields of other types is malformed', () => {
  for (const more of [{ names: 'a' }, { subject: 1 }, { until: 'never' }, { key: null }])
    expect(readCertificates(pem('a', more as never))).toEqual([]);
});
