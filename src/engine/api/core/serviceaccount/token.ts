import { sha256 } from '@noble/hashes/sha2.js';
import { base64Bytes, base64Decode, base64Encode } from '../../meta/base64.ts';

/** Replaces the cluster's certificate; nothing verifies it. */
export const PLACEHOLDER_CERTIFICATE =
  '-----BEGIN CERTIFICATE-----\nS3ViYXJpdW0=\n-----END CERTIFICATE-----\n';

/** Issuer and audience of ServiceAccount tokens. */
export const ISSUER = 'https://kubernetes.default.svc.cluster.local';

/** An object to which a token is bound. */
export interface Bound {
  readonly name: string;
  readonly uid: string;
}

/** The claims of a token. Models: pkg/serviceaccount/claims.go */
interface Claims {
  readonly aud: readonly string[];
  readonly exp: number;
  readonly iat: number;
  readonly iss: string;
  readonly 'kubernetes.io': {
    readonly namespace: string;
    readonly pod?: Bound;
    readonly secret?: Bound;
    readonly node?: Bound;
    /** The token in a Pod's volume has no `uid` here; it is bound to the Pod. */
    readonly serviceaccount: { readonly name: string; readonly uid?: string };
  };
  readonly nbf: number;
  readonly sub: string;
}

function url(base64: string): string {
  return base64.replace(/=+$/, '').replaceAll('+', '-').replaceAll('/', '_');
}

function fromUrl(text: string): string {
  return base64Decode(text.replaceAll('-', '+').replaceAll('_', '/'));
}

const HEADER = url(base64Encode('{"alg":"RS256","kid":"kubarium"}'));

/** Signs with a plain hash: a cluster in the browser has no keys. */
const KEYLESS = {
  sign: (text: string): string =>
    url(base64Bytes(sha256(Uint8Array.from(text, (c) => c.charCodeAt(0))))),
  verify: (text: string, signature: string): boolean => KEYLESS.sign(text) === signature,
};

/** Returns a token in JWT's form. */
export function issueToken(claims: Claims, signer = KEYLESS): string {
  const payload = url(base64Encode(JSON.stringify(claims)));
  const text = `${HEADER}.${payload}`;
  return `${text}.${signer.sign(text)}`;
}

/** Returns the claims of a token; undefined when it is invalid. */
export function readClaims(token: string, signer = KEYLESS): Claims | undefined {
  const [header, payload, signed = '', ...rest] = token.split('.');
  if (!header || !payload || rest.length > 0) return undefined;
  if (!signer.verify(`${header}.${payload}`, signed)) return undefined;
  return JSON.parse(fromUrl(payload)) as Claims;
}
