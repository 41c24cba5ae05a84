import type { OutgoingHttpHeaders } from 'node:http';
import type { Entry } from './Kubeconfig.ts';
import type { Login } from './loadLogin.ts';
import { providerAuthorization } from './providerAuthorization.ts';
import { readDataOrFile, readLoginFile } from './readLoginFile.ts';
import { runPlugin } from './runPlugin.ts';

/** Files with tokens and certificates are read again after this time, because they may be rotated. */
const FILES_MS = 60_000;

/** What identifies the user in a request. */
export interface Credential {
  readonly headers: OutgoingHttpHeaders;
  /** The client certificate and its key, as PEM. */
  readonly certificate: { readonly cert?: Buffer | string; readonly key?: Buffer | string };
}

/** Node sends a header as Latin-1, and the API server reads it as UTF-8. */
const headerValue = (text: string): string => Buffer.from(text).toString('latin1');

function impersonationHeaders(user: Entry<'user'>): OutgoingHttpHeaders {
  if (user.as === '') return {};
  const headers: OutgoingHttpHeaders = { 'Impersonate-User': headerValue(user.as) };
  if (user['as-uid'] !== '') headers['Impersonate-Uid'] = headerValue(user['as-uid']);
  if (user['as-groups'].length > 0)
    headers['Impersonate-Group'] = user['as-groups'].map(headerValue);
  for (const [key, values] of Object.entries(user['as-user-extra']))
    headers[`Impersonate-Extra-${encodeURIComponent(key)}`] = values.map(headerValue);
  return headers;
}

/** Returns the token of the token file, or the kubeconfig's own token if that file cannot be read. */
function tokenOf(user: Entry<'user'>): string {
  const file = user.tokenFile || user['token-file'];
  try {
    return (file && String(readLoginFile(file)).trim()) || user.token.trim();
  } catch (error) {
    if (user.token === '') throw error;
    return user.token.trim();
  }
}

async function authorizationOf(user: Entry<'user'>): Promise<string> {
  const token = tokenOf(user);
  if (token !== '') return `Bearer ${token}`;
  if (user.username !== '')
    return `Basic ${Buffer.from(`${user.username}:${user.password}`).toString('base64')}`;
  return user['auth-provider'] ? providerAuthorization(user['auth-provider']) : '';
}

/**
 * Returns the user's credential and the time at which it must be obtained again. As in kubectl, a plugin
 * runs only if the kubeconfig has no other credential.
 */
export async function obtainCredential(
  login: Login,
  signal: AbortSignal,
): Promise<{ readonly credential: Credential; readonly expiresAt: number }> {
  const { user } = login;
  if (!user) return { credential: { headers: {}, certificate: {} }, expiresAt: Infinity };
  let authorization = await authorizationOf(user);
  let certificate: Credential['certificate'] = {
    cert: readDataOrFile(user['client-certificate-data'], user['client-certificate']),
    key: readDataOrFile(user['client-key-data'], user['client-key']),
  };
  let expiresAt = Date.now() + FILES_MS;
  const plugin = user.exec ?? user['auth-provider']?.config.exec;
  if (plugin && authorization === '' && !certificate.cert) {
    const status = await runPlugin(plugin, login, signal);
    authorization = status.token && `Bearer ${status.token}`;
    certificate = { cert: status.clientCertificateData, key: status.clientKeyData };
    expiresAt = Date.parse(status.expirationTimestamp) || Infinity;
  }
  const headers = {
    ...impersonationHeaders(user),
    ...(authorization && { Authorization: authorization }),
  };
  return { credential: { headers, certificate }, expiresAt };
}
