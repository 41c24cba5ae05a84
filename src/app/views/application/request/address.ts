import { objectAddress } from '../../../../protocol/objectAddress.ts';

/** An address for HTTP or HTTPS. `path` includes the query. */
export interface Address {
  readonly host: string;
  readonly port: number;
  readonly path: string;
  readonly tls?: true;
}

/** Why a text is no address that the browser can open. */
export type AddressProblem = 'empty' | 'invalid' | 'scheme';

/** Parses what was typed into an address bar, with or without its scheme. */
export function parseAddress(typed: string): Address | AddressProblem {
  const text = typed.trim();
  if (text === '') return 'empty';
  const object = objectAddress(text);
  if (object) return object;
  const scheme = /^([a-z][a-z\d+.-]*):\/\//i.exec(text)?.[1]?.toLowerCase();
  const tls = scheme === 'https';
  if (scheme && scheme !== 'http' && !tls) return 'scheme';
  if (text.startsWith('/')) return 'invalid';
  try {
    const { hostname: host, port, pathname, search } = new URL(scheme ? text : `http://${text}`);
    if (!/^[a-z\d][\w.-]*$/.test(host) || port === '0') return 'invalid';
    return {
      host,
      port: Number(port || (tls ? 443 : 80)),
      path: pathname + search,
      ...(tls && { tls }),
    };
  } catch {
    return 'invalid';
  }
}

/** Returns whether an address names an object, as a lesson's `visit` can. */
export function isObject({ host }: Address): boolean {
  return host.includes('/');
}

/** Returns whether only a port-forward leads to an address. */
export function isForwarded(address: Address): boolean {
  return isObject(address) || /^(?:localhost|127\.[\d.]+)$/.test(address.host);
}

/** Formats an address as the address bar shows it. */
export function addressText(address: Address): string {
  const { host, port, path, tls } = address;
  const isUsual = port === (tls ? 443 : 80) && !isObject(address);
  return `${tls ? 'https://' : ''}${host}${isUsual ? '' : `:${port}`}${path}`;
}

/** Returns an address with its scheme. */
export function urlOf(address: Address): string {
  return `${address.tls ? '' : 'http://'}${addressText(address)}`;
}

/** An object's address is no URL, so this stands for the origin of every page. */
const OWN_HOST = 'page.invalid';

/** Returns the address that a link, a form or a redirect on a page names. */
export function resolved(from: Address, reference: string): Address | AddressProblem {
  try {
    const url = new URL(reference, `${from.tls ? 'https' : 'http'}://${OWN_HOST}${from.path}`);
    if (!/^https?:$/.test(url.protocol)) return 'scheme';
    return url.host === OWN_HOST
      ? { ...from, path: url.pathname + url.search }
      : parseAddress(url.href);
  } catch {
    return 'invalid';
  }
}
