import type { Certificate } from '../../../engine/api/certificates/Certificate.ts';
import { secretCertificate } from '../../../engine/api/certificates/keyPair.ts';
import { readCertificates } from '../../../engine/api/certificates/readPem.ts';
import type { Secret } from '../../../engine/api/core/secret/fields.ts';
import { parseKey } from '../../../protocol/keys.ts';
import type { FieldPath } from '../../../protocol/problems.ts';
import type { Evidence } from './Evidence.ts';

/** A listener of a Gateway, or an entry in an Ingress's `tls`. */
export interface CertificateUse {
  /** The Secrets may not exist. Each field holds a name. */
  readonly secrets: readonly { readonly key: string; readonly field: FieldPath }[];
  /** The names for which one of them must be valid. */
  readonly hosts: readonly string[];
}

/** A Secret that is used for TLS. With a `certificate` it is valid, and with an `error` it exists. */
interface UsedSecret {
  readonly key: string;
  readonly name: string;
  readonly field: FieldPath;
  readonly certificate?: Certificate;
  readonly error?: string;
}

export function secretsOf(evidence: Evidence, { secrets }: CertificateUse): readonly UsedSecret[] {
  return secrets.map(({ key, field }) => {
    const own = { key, field, name: parseKey(key).name };
    const secret = evidence.get<Secret>(key);
    if (!secret) return own;
    const served = secretCertificate(secret);
    if (typeof served === 'string') return { ...own, error: served };
    return { ...own, certificate: readCertificates(served.pem)[0]! };
  });
}
