import type { KeyObject } from 'node:crypto';
import {
  createHash,
  createPrivateKey,
  createPublicKey,
  sign,
  timingSafeEqual,
  verify,
} from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import type { TLSSocket } from 'node:tls';
import type { ClusterKeys } from '../../../../engine/api/core/serviceaccount/token.ts';
import type { UserInfo } from '../../../../engine/api/Request.ts';
import { userOfToken } from '../../../../engine/apiserver/reviews/tokens.ts';
import type { Environment } from '../../../../engine/apiserver/Task.ts';
import type { Credentials } from './credentials.ts';

const AUTHENTICATED = 'system:authenticated';
const ADMIN: UserInfo = { username: 'admin', groups: ['system:masters', AUTHENTICATED] };
const ANONYMOUS: UserInfo = { username: 'system:anonymous', groups: ['system:unauthenticated'] };

/** A static bearer token and its user. */
export type StaticToken = readonly [string, UserInfo];

const digest = (text: string): Buffer => createHash('sha256').update(text).digest();

/** Returns the fields of a line of CSV, or undefined when a quote is out of place. */
function csvFields(line: string): readonly string[] | undefined {
  const fields = [...`${line},`.matchAll(/(?:"((?:[^"]|"")*)"|([^",]*)),/gy)];
  if (fields.map(([whole]) => whole).join('') !== `${line},`) return undefined;
  return fields.map(([, quoted, bare]) => quoted?.replaceAll('""', '"') ?? bare!);
}

/** Parses the lines `token,user,uid[,"group1,group2"]` of `--token-auth-file`. */
export function parseTokenFile(path: string, text: string): readonly StaticToken[] {
  return text.split(/\r?\n/).flatMap((line, i): StaticToken[] => {
    if (line.trim() === '') return [];
    const fields = csvFields(line);
    if (fields?.some((field) => field !== field.trim()))
      throw new Error(`${path}:${i + 1}: remove the spaces around the fields`);
    const [token, username, uid, listed = ''] = fields ?? [];
    const groups = listed.split(',');
    if (!token || !username || uid === undefined)
      throw new Error(`${path}:${i + 1}: expected token,user,uid[,"groups"]`);
    return [[token, { username, uid, groups: [...groups.filter(Boolean), AUTHENTICATED] }]];
  });
}

/** Returns the user of a client certificate: anonymous without one, undefined for an invalid one. */
function certificateUser(socket: TLSSocket): UserInfo | undefined {
  const subject = socket.getPeerCertificate()?.subject;
  if (!subject) return ANONYMOUS;
  if (!socket.authorized || typeof subject.CN !== 'string') return undefined;
  return { username: subject.CN, groups: [subject.O ?? [], AUTHENTICATED].flat() };
}

const TOKEN_PROTOCOL = 'base64url.bearer.authorization.k8s.io.';

/**
 * Returns the header `Authorization`, or else the token that a browser sends as a subprotocol of a
 * WebSocket, in the same form. It is undefined when that token is malformed or the only subprotocol.
 * Models: apiserver pkg/authentication/request/websocket
 */
function authorizationOf({ headers }: IncomingMessage): string | undefined {
  const { authorization = '', upgrade, 'sec-websocket-protocol': offered = '' } = headers;
  if (authorization !== '' || upgrade?.toLowerCase() !== 'websocket') return authorization;
  const protocols = offered.split(',').map((p) => p.trim());
  const tokens = protocols.filter((p) => p.startsWith(TOKEN_PROTOCOL));
  const encoded = tokens[0]?.slice(TOKEN_PROTOCOL.length);
  if (!encoded) return '';
  if (tokens.length > 1 || protocols.length === 1 || !/^[\w-]+$/.test(encoded)) return undefined;
  const token = Buffer.from(encoded, 'base64url').toString();
  return /^\S+$/.test(token) ? `Bearer ${token}` : undefined;
}

/** Finds the user of a request by its client certificate or bearer token. */
export class Authenticator implements ClusterKeys {
  readonly certificate: string;
  readonly #key: KeyObject;
  readonly #tokens: readonly (readonly [Buffer, UserInfo])[];
  /** The last result of each connection, unless it came from a ServiceAccount's token. */
  readonly #known = new WeakMap<TLSSocket, { readonly header: Buffer; readonly user: UserInfo }>();

  constructor(credentials: Credentials, tokens: readonly StaticToken[]) {
    this.certificate = `${credentials.authority.cert}\n`;
    this.#key = createPrivateKey(credentials.accountKey);
    this.#tokens = [[credentials.adminToken, ADMIN] as const, ...tokens].map(([token, user]) => [
      digest(token),
      user,
    ]);
  }

  /** Returns the RS256 signature of a token's header and payload. */
  sign(text: string): string {
    return sign('sha256', Buffer.from(text), this.#key).toString('base64url');
  }

  /** Whether a signature comes from `sign`. */
  verify(text: string, signature: string): boolean {
    return verify('sha256', Buffer.from(text), this.#key, Buffer.from(signature, 'base64url'));
  }

  /** Returns the public key as a JSON Web Key Set. */
  keySet(): object {
    return {
      keys: [
        {
          use: 'sig',
          kid: 'kubarium',
          alg: 'RS256',
          ...createPublicKey(this.#key).export({ format: 'jwk' }),
        },
      ],
    };
  }

  /** Returns the user of a static token. It is compared with all of them in constant time. */
  staticUser(token: string): UserInfo | undefined {
    const given = digest(token);
    let found: UserInfo | undefined;
    for (const [known, user] of this.#tokens) if (timingSafeEqual(known, given)) found = user;
    return found;
  }

  /** Returns the user of a request, or undefined when its credentials are invalid. */
  userOf(request: IncomingMessage, env: Environment): UserInfo | undefined {
    const socket = request.socket as TLSSocket;
    const authorization = authorizationOf(request);
    if (authorization === undefined) return undefined;
    const header = Buffer.from(authorization);
    const known = this.#known.get(socket);
    if (known?.header.length === header.length && timingSafeEqual(known.header, header))
      return known.user;
    const token =
      socket.authorized && certificateUser(socket) !== ANONYMOUS
        ? undefined
        : /^bearer +(\S+)/i.exec(authorization)?.[1];
    const user = token === undefined ? certificateUser(socket) : this.staticUser(token);
    if (user) this.#known.set(socket, { header, user });
    return user ?? (token === undefined ? undefined : userOfToken(token, env));
  }
}
