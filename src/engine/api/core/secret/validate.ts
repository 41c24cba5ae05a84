import { secretCertificate } from '../../certificates/keyPair.ts';
import { base64Decode, base64Length } from '../../../go/base64.ts';
import { IMMUTABLE } from '../../meta/checks.ts';
import type { FieldError } from '../../meta/FieldError.ts';
import { forbidden, invalid, invalidEach, required, tooLong } from '../../meta/FieldError.ts';
import { mapError } from '../../../go/json/parseGoJson.ts';
import { configMapKey } from '../../meta/names.ts';
import { semanticEqual } from '../../meta/semanticEqual.ts';
import type { Secret } from './fields.ts';

const SIZE_MAX = 1024 * 1024;
const ACCOUNT = 'kubernetes.io/service-account.name';
const TLS = 'kubernetes.io/tls';

/** The key that must contain JSON, by Secret type. */
const JSON_KEYS: Readonly<Record<string, string>> = {
  'kubernetes.io/dockercfg': '.dockercfg',
  'kubernetes.io/dockerconfigjson': '.dockerconfigjson',
};

type Data = Readonly<Record<string, string>>;

function requireKeys(keys: readonly string[], data: Data, out: FieldError[]): void {
  for (const k of keys) if (data[k] === undefined) out.push(required(`data[${k}]`));
}

/** Checks the requirements of the Secret's type. */
function checkType(o: Secret, data: Data, out: FieldError[]): void {
  const { type = '' } = o;
  const key = JSON_KEYS[type];
  if (key !== undefined) {
    if (data[key] === undefined) return void out.push(required(`data[${key}]`));
    const wrong = mapError(base64Decode(data[key]));
    if (wrong !== undefined) {
      out.push(invalid(`data[${key}]`, '<secret contents redacted>', wrong));
    }
  } else if (type === 'kubernetes.io/service-account-token') {
    if (o.metadata?.annotations?.[ACCOUNT]) return;
    out.push(required(`metadata.annotations[${ACCOUNT}]`));
  } else if (type === 'kubernetes.io/basic-auth') {
    if (data['username'] !== undefined || data['password'] !== undefined) return;
    requireKeys(['username', 'password'], data, out);
  } else if (type === 'kubernetes.io/ssh-auth') {
    if (!data['ssh-privatekey']) out.push(required('data[ssh-privatekey]'));
  } else if (type === TLS) requireKeys(['tls.crt', 'tls.key'], data, out);
}

/** Models: pkg/apis/core/validation ValidateSecret */
export function validateSecret(o: Secret): readonly FieldError[] {
  const out: FieldError[] = [];
  const data = o.data ?? {};
  let size = 0;
  for (const k in data) {
    invalidEach(out, `data[${k}]`, k, configMapKey(k));
    size += base64Length(data[k]!);
  }
  if (size > SIZE_MAX) out.push(tooLong('data', SIZE_MAX));
  checkType(o, data, out);
  return out;
}

/** Models: ValidateSecretUpdate */
export function validateSecretUpdate(o: Secret, old: Secret): readonly FieldError[] {
  const out: FieldError[] = [];
  if (o.type !== old.type) out.push(invalid('type', o.type ?? '', IMMUTABLE));
  if (old.immutable) {
    const set = 'field is immutable when `immutable` is set';
    if (!o.immutable) out.push(forbidden('immutable', set));
    if (!semanticEqual(o.data, old.data)) out.push(forbidden('data', set));
  }
  return [...out, ...validateSecret(o)];
}

/** Models: registry/core/secret warningsForSecret */
export function secretWarnings(o: Secret): readonly string[] {
  const served = o.type === TLS && secretCertificate(o);
  return typeof served === 'string' ? [served] : [];
}
