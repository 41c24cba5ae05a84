import { hostMistake, splitUrl } from '../../go/url.ts';
import { schemePort } from './protocols.ts';

/** Why most programs cannot parse a URL. */
export type UrlFlaw =
  | { readonly is: 'quotes' | 'slashes' | 'host' }
  | { readonly is: 'password'; readonly character: string };

/** A longer text is no single URL. */
const URL_MAX = 4096;

/** What Kubernetes, a shell or a framework may replace. */
const PLACEHOLDER = /\$\([^)]*\)|\$\w+|\$?\{+[^}]*\}+/g;

/** The password as its author means it. Digits before a path are a port. */
const PASSWORD = /^\w[\w+]*:\/\/[^:/]*:(?!\d+[/?,;])(.*)@/;

/** A scheme that has lost its colon or a slash. After a server's name, `:/` may also begin a path. */
const BROKEN_START = /^(?:https?:(?:\/(?!\/)|\\)|([a-z]+)(?:\/\/|:\/(?=[^/]*@)))\S+$/;

function hasBrokenStart(value: string): boolean {
  const [start, scheme = 'http'] = BROKEN_START.exec(value) ?? [];
  return start !== undefined && schemePort(scheme) > 0;
}

/** Returns the flaw of a value that is one URL. Clients differ, so it is not certain to fail. */
export function urlFlaw(value: string): UrlFlaw | undefined {
  if (value.length > URL_MAX) return undefined;
  if (!value.includes('://')) return hasBrokenStart(value) ? { is: 'slashes' } : undefined;
  const url = value
    .trim()
    .replace(/^(?:jdbc|r2dbc):/, '')
    .replace(PLACEHOLDER, '0');
  if (/^(["'])[\w+:]+:\/\/\S*\1$/.test(url)) return { is: 'quotes' };
  if (!/^\w[\w+]*:\/\/\S*$/.test(url) || url.split('://').length > 2) return undefined;
  const [character] = /[#?/@]|%(?![\da-f]{2})/i.exec(PASSWORD.exec(url)?.[1] ?? '') ?? [];
  if (character) return { is: 'password', character };
  // Drivers have their own forms for options, further hosts and protocols.
  const { scheme, host } = splitUrl(url);
  const isWrong = schemePort(scheme) > 0 && hostMistake(host.split(/[;,(%]/)[0]!, true);
  return isWrong ? { is: 'host' } : undefined;
}
