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
