import { encodeParameters, fragmentParameters, hasParameters } from './address.ts';
import { codeInAddress } from './shareAddress.ts';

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

/** Puts the selection into the address without a history entry. Other parameters stay as written. */
export function writeSelection(key: string): void {
  const { pathname, search, hash } = window.location;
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
  const wanted = parts.length === 0 ? '' : `#${parts.join('&')}`;
  if (hash !== wanted) window.history.replaceState(null, '', `${pathname}${search}${wanted}`);
}
