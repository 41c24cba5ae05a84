import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { base64Bytes, base64Decode, base64Encode } from '../../../go/base64.ts';
import type { Simulation } from '../../../sim/Simulation.ts';
import { AUTHORITY_PEM } from '../../certificates/placeholders.ts';

/** A certificate without content. In a volume, it represents the cluster's authority. */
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
  readonly jti?: string;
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

/** The certificate of a cluster's authority, and the key for tokens. Signatures are base64url. */
export interface ClusterKeys {
  readonly certificate: string;
  sign(text: string): string;
  verify(text: string, signature: string): boolean;
}

const digest = (text: string): Uint8Array => sha256(Uint8Array.from(text, (c) => c.charCodeAt(0)));

/** Signs with a plain hash: a cluster in the browser has no keys. */
const KEYLESS: ClusterKeys = {
  certificate: AUTHORITY_PEM,
  sign: (text) => url(base64Bytes(digest(text))),
  verify: (text, signature) => KEYLESS.sign(text) === signature,
};

const installed = new WeakMap<Simulation, ClusterKeys>();

/** Sets real keys for a cluster. They are not state, so no snapshot contains them. */
export function installKeys(sim: Simulation, keys: ClusterKeys): void {
  installed.set(sim, keys);
}

/** Returns the keys of a cluster, or placeholders. */
export function clusterKeys(sim: Simulation): ClusterKeys {
  return installed.get(sim) ?? KEYLESS;
}

/** Returns a UUID that depends only on the claims, because a mounted token is computed repeatedly. */
function tokenId(claims: Claims): string {
  const hex = bytesToHex(digest(JSON.stringify(claims)));
  return hex.replace(/(.{8})(.{4})(.{3})(.{3})(.{12}).*/, '$1-$2-4$3-8$4-$5');
}

function signedToken(claims: object, signer: ClusterKeys): string {
  const text = `${HEADER}.${url(base64Encode(JSON.stringify(claims)))}`;
  return `${text}.${signer.sign(text)}`;
}

/** Returns a token in JWT's form. */
export function issueToken(claims: Claims, signer = KEYLESS): string {
  return signedToken({ ...claims, jti: tokenId(claims) }, signer);
}

const LEGACY_ISSUER = 'kubernetes/serviceaccount';
const LEGACY = 'kubernetes.io/serviceaccount/';

/** Returns the token for a Secret. It does not expire. Models: pkg/serviceaccount/legacy.go */
export function issueLegacyToken(
  namespace: string,
  secret: string,
  account: Bound,
  signer: ClusterKeys,
): string {
  const claims = {
    iss: LEGACY_ISSUER,
    [`${LEGACY}namespace`]: namespace,
    [`${LEGACY}secret.name`]: secret,
    [`${LEGACY}service-account.name`]: account.name,
    [`${LEGACY}service-account.uid`]: account.uid,
    sub: `system:serviceaccount:${namespace}:${account.name}`,
  };
  return signedToken(claims, signer);
}

/** Returns the objects that a legacy token names; undefined for other claims. */
export function legacyBinding(claims: Claims) {
  if (claims.iss !== LEGACY_ISSUER) return undefined;
  const of = (name: string): string => String(Reflect.get(claims, LEGACY + name));
  const account = { name: of('service-account.name'), uid: of('service-account.uid') };
  return { namespace: of('namespace'), secret: of('secret.name'), account };
}

/** Returns the claims of a token; undefined when it is invalid. */
export function readClaims(token: string, signer = KEYLESS): Claims | undefined {
  const [header, payload, signed = '', ...rest] = token.split('.');
  if (!header || !payload || rest.length > 0) return undefined;
  if (!signer.verify(`${header}.${payload}`, signed)) return undefined;
  return JSON.parse(fromUrl(payload)) as Claims;
}
