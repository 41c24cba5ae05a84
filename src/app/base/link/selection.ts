import { encodeParameters, fragmentParameters, hasParameters } from './address.ts';
import { pagePath } from './pagePath.ts';
import { codeInAddress } from './shareAddress.ts';
import { replaceUrl } from './writeUrl.ts';

/** Returns the key of the selection in a fragment: `#Pod/default/web`, `#…&select=Pod/default/web`, or ''. */
export function readSelection(hash: string): string {
  if (hasParameters(hash) || codeInAddress(hash) !== undefined)
    return fragmentParameters(hash).get('select') ?? '';
  try {
    return decodeURIComponent(hash.replace(/^#/, ''));
  } catch {
    return '';
  }
}

/** Returns a fragment with another selection. Its other parameters stay as written. */
export function withSelection(hash: string, key: string): string {
  const parts = hasParameters(hash)
    ? hash
        .slice(1)
        .split('&')
        .filter((p) => !p.startsWith('select='))
    : [];
  if (key !== '')
    parts.push(
      parts.length > 0 ? encodeParameters([{ name: 'select', value: key }]) : encodeURI(key),
    );
  return parts.length === 0 ? '' : `#${parts.join('&')}`;
}

/** Puts the selection of a cluster that is being opened into the URL, in place of a share code. */
export function writeSelection(key: string): void {
  const { search, hash } = window.location;
  const wanted = withSelection(hash, key);
  if (hash !== wanted) replaceUrl(`${pagePath()}${search}${wanted}`);
}
