import i18next from 'i18next';
import type { Address } from './address.ts';

/** What the browser sends. */
export interface BrowserRequest {
  readonly address: Address;
  readonly method: string;
  /** It is sent as the values of a form, as `curl -d` does. */
  readonly body?: string | undefined;
}

/** Some servers send their page only to a browser. */
export const USER_AGENT = 'Mozilla/5.0';

/** Returns the headers besides `User-Agent`. Servers respond in English unless they are asked for another language. */
export function headersOf({ body }: BrowserRequest): Readonly<Record<string, string>> {
  return {
    ...(i18next.language !== 'en' && { 'Accept-Language': i18next.language }),
    ...(body !== undefined && { 'Content-Type': 'application/x-www-form-urlencoded' }),
  };
}

/** A request without its address. */
type Content = Omit<BrowserRequest, 'address'>;

/** Returns what a browser sends after a redirect, as the Fetch standard has it. It follows no other status. */
export function afterRedirect(sent: Content, status: number): Content | undefined {
  const get = { method: 'GET' };
  if (status === 301 || status === 302) return sent.method === 'POST' ? get : sent;
  if (status === 303) return sent.method === 'HEAD' ? sent : get;
  return status === 307 || status === 308 ? sent : undefined;
}
