/** Parameters that do something to the cluster or the editor, in the order in which they are written. */
export const STEP_NAMES = ['template', 'apply', 'open', 'do', 'wait', 'mode'] as const;

/** One such parameter. */
export interface LinkStep {
  readonly name: (typeof STEP_NAMES)[number];
  readonly value: string;
}

/** The parts of a URL that the page reads. */
export type Address = Pick<URL, 'search' | 'hash'>;

/** Returns the parameters of a query. `&amp;` separates too, as in a link copied from HTML source. */
export function queryParameters(search: string): URLSearchParams {
  return new URLSearchParams(search.replace(/&(?:amp(?:;|%3B))+/gi, '&'));
}

/** Parameters that leave a URL plain: the look of the page, and what sites add to links to count clicks. */
const INCIDENTAL = /^(?:lang|theme|utm_\w+|\w+clid)$/;

/** Returns whether a URL asks for nothing but the page. */
export function isPlainUrl({ search, hash }: Address): boolean {
  return hash === '' && [...queryParameters(search).keys()].every((name) => INCIDENTAL.test(name));
}

/** Returns whether a fragment is a list of parameters, and not a selection or a share code. */
export function hasParameters(hash: string): boolean {
  return /^#(?!run=)[&?]?[\w-]+=/.test(hash);
}

/** Returns the parameters of a fragment. */
export function fragmentParameters(hash: string): URLSearchParams {
  return queryParameters(hasParameters(hash) ? hash.slice(1) : '');
}

/** Returns the steps of the query, then those of the fragment, without validating them. */
export function linkSteps({ search, hash }: Address): readonly LinkStep[] {
  return [...queryParameters(search), ...fragmentParameters(hash)].flatMap(([key, value]) =>
    STEP_NAMES.filter((name) => name === key).map((name) => ({ name, value })),
  );
}

/** Encodes parameters so that they stay readable and are safe in Markdown and HTML attributes. */
export function encodeParameters(parameters: readonly { name: string; value: string }[]): string {
  return new URLSearchParams(parameters.map(({ name, value }) => [name, value]))
    .toString()
    .replaceAll('+', '%20')
    .replace(/%(2C|2F|3A|3D)/g, (escape) => decodeURIComponent(escape));
}
