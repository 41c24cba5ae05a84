import { base64Decode } from '../../go/base64.ts';
import type { Env } from '../cli/Command.ts';
import { KubectlError } from '../client/errors.ts';
import type { Json } from '../print/read.ts';
import { textAt } from '../print/read.ts';
import { fromPem, subjectValues } from '../../engine/api/certificates/placeholders.ts';
import { presenting, verifyError } from '../../engine/api/certificates/goVerify.ts';
import { placeholderCertificate } from '../../engine/api/certificates/readPem.ts';
import { failureOf } from '../client/Client.ts';

/** The user that a client certificate names. */
export interface CertificateUser {
  readonly name: string;
  readonly groups: readonly string[];
}

function pemOf(env: Env, entry: Json, field: string): string {
  const path = textAt(entry, field);
  const text = path ? env.readFile?.(path) : base64Decode(textAt(entry, `${field}-data`));
  if (text !== undefined) return text;
  throw new KubectlError(`unable to read ${field} ${path}: no such file or directory`);
}

/** Checks the client certificate of a kubeconfig's user. Is undefined without a placeholder in it. */
export async function certificateUser(env: Env, entry: Json): Promise<CertificateUser | undefined> {
  const certificate = fromPem('CERTIFICATE', pemOf(env, entry, 'client-certificate'));
  if (!certificate) return undefined;
  if (fromPem('PRIVATE KEY', pemOf(env, entry, 'client-key'))?.key !== certificate.key)
    throw new KubectlError('tls: private key does not match public key');
  const [name] = subjectValues(certificate, 'CN');
  if (verifyError(placeholderCertificate(certificate), env.transport.now())) {
    const request = { method: 'GET', path: '/api', headers: presenting(certificate) } as const;
    throw failureOf(await env.transport.request(request, env.signal));
  }
  if (!name) throw new KubectlError('You must be logged in to the server (Unauthorized)');
  return { name, groups: subjectValues(certificate, 'O') };
}
