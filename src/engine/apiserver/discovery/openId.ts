import { ISSUER } from '../../api/core/serviceaccount/token.ts';
import type { HostServices } from '../HostServices.ts';
import type { ApiResponse } from '../../api/Request.ts';

const CONFIGURATION = '/.well-known/openid-configuration';
const KEYS = '/openid/v1/jwks';

/**
 * Returns a document with which others verify ServiceAccount tokens; `origin` is the server's URL.
 * A cluster without real keys has none. Models: pkg/serviceaccount/openidmetadata.go
 */
export function openIdDocument(
  path: string,
  host: Pick<HostServices, 'keySet'> | undefined,
  origin = ISSUER,
): ApiResponse | undefined {
  if (host && path === KEYS) return { code: 200, body: host.keySet() };
  if (!host || path !== CONFIGURATION) return undefined;
  const body = {
    issuer: ISSUER,
    jwks_uri: origin + KEYS,
    response_types_supported: ['id_token'],
    subject_types_supported: ['public'],
    id_token_signing_alg_values_supported: ['RS256'],
  };
  return { code: 200, body };
}
