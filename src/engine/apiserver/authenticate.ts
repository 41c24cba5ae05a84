import type { ApiRequest, ApiResponse, UserInfo } from '../api/Request.ts';
import { userOfToken } from './reviews/tokens.ts';
import { unauthorized } from './status.ts';
import type { Environment } from './Task.ts';

const ANONYMOUS: UserInfo = { username: 'system:anonymous', groups: ['system:unauthenticated'] };

/** Users by bearer token, as in a `--token-auth-file`. */
export type TokenFile = Readonly<Record<string, UserInfo>>;

/** Returns a request's user, from its certificate or token; anonymous without either. */
export function userOf(r: ApiRequest): UserInfo {
  return r.user ?? ANONYMOUS;
}

/**
 * Authenticates a request by its bearer token, unless the connection already has a user. Rejects
 * unknown tokens; other schemes count as anonymous.
 * Models: apiserver pkg/authentication/request/bearertoken, pkg/authentication/token/tokenfile
 */
export function authenticate(
  r: ApiRequest,
  tokens: TokenFile,
  env: Pick<Environment, 'get' | 'now'>,
): ApiRequest | ApiResponse {
  const header = r.headers?.['authorization'];
  if (r.user || header === undefined) return r;
  const m = /^bearer +(\S+)/i.exec(header.trim());
  if (!m) return r;
  const token = m[1]!;
  const user = Object.hasOwn(tokens, token) ? tokens[token] : userOfToken(token, env);
  return user ? { ...r, user } : unauthorized();
}
