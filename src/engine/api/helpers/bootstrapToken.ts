import { base64Decode, base64Encode } from '../../go/base64.ts';
import { hashHex, hashString } from '../../sim/hash.ts';
import { parseRfc3339 } from '../../sim/rfc3339.ts';
import type { Secret } from '../core/secret/fields.ts';

/** The type of a bootstrap token's Secret, and the beginning of its name. */
export const TOKEN_TYPE = 'bootstrap.kubernetes.io/token';
export const TOKEN_PREFIX = 'bootstrap-token-';

/** Matches a whole token; the groups are its id and its secret. */
export const TOKEN_PATTERN = /^([a-z0-9]{6})\.([a-z0-9]{16})$/;

/** The beginning of a signature's key in `cluster-info`. */
export const SIGNATURE_PREFIX = 'jws-kubeconfig-';

/** A bootstrap token as its Secret describes it. */
export interface BootstrapToken {
  readonly id: string;
  /** `id.secret`. */
  readonly token: string;
  /** µs; Infinity for never, 0 when the time cannot be read. */
  readonly expiresAt: number;
  /** `authentication`, `signing`. */
  readonly usages: readonly string[];
  readonly groups: readonly string[];
  readonly description: string;
}

/** Returns the token in a Secret, expired or not. Models: cluster-bootstrap util/secrets */
export function readToken(secret: Secret | undefined): BootstrapToken | undefined {
  if (secret?.type !== TOKEN_TYPE || secret.metadata?.namespace !== 'kube-system') return undefined;
  const text = (key: string): string => base64Decode(secret.data?.[key] ?? '');
  const id = text('token-id');
  if (secret.metadata.name !== TOKEN_PREFIX + id || !text('token-secret')) return undefined;
  return {
    id,
    token: `${id}.${text('token-secret')}`,
    expiresAt: text('expiration') ? (parseRfc3339(text('expiration')) ?? 0) : Infinity,
    usages: ['authentication', 'signing'].filter((u) => text(`usage-bootstrap-${u}`) === 'true'),
    groups: text('auth-extra-groups').match(/[^,]+/g) ?? [],
    description: text('description'),
  };
}

/** Returns a token's signature of a text in the form of a detached JWS. It is no cryptography. */
export function tokenSignature(token: string, text: string): string {
  const header = JSON.stringify({ alg: 'HS256', kid: token.split('.')[0] });
  const parts = [header, '', hashHex(hashString(token + text)).repeat(2)];
  return parts.map(base64Encode).join('.').replaceAll('=', '');
}
