import { AzureAuth } from '@kubernetes/client-node/dist/azure_auth.js';
import { FileAuth } from '@kubernetes/client-node/dist/file_auth.js';
import { GoogleCloudPlatformAuth } from '@kubernetes/client-node/dist/gcp_auth.js';
import type { Entry } from './Kubeconfig.ts';

function hasExpired(token: string): boolean {
  try {
    const claims = String(Buffer.from(token.split('.')[1] ?? '', 'base64url'));
    return (JSON.parse(claims) as { readonly exp: number }).exp * 1000 <= Date.now();
  } catch {
    // The API server decides about a token that cannot be read here.
    return false;
  }
}

/**
 * Returns the Authorization header for an `auth-provider`, or ''. An OIDC token is not refreshed:
 * that can use up the refresh token, and `view` does not write a new one into the kubeconfig.
 */
export async function providerAuthorization(
  authProvider: NonNullable<Entry<'user'>['auth-provider']>,
): Promise<string> {
  if (authProvider.name === 'oidc') {
    const token = authProvider.config['id-token'];
    if (typeof token === 'string' && !hasExpired(token)) return `Bearer ${token}`;
    throw new Error(
      'the OIDC token is missing or has expired; run "kubectl get pods" to refresh it, then restart kubarium view',
    );
  }
  const user = { name: '', authProvider };
  const headers: Record<string, string> = {};
  await [new AzureAuth(), new GoogleCloudPlatformAuth(), new FileAuth()]
    .find((provider) => provider.isAuthProvider(user))
    ?.applyAuthentication(user, { headers });
  return headers['Authorization']?.trim() ?? '';
}
