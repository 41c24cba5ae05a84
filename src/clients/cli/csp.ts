/**
 * Content Security Policy of the built page: no eval, and nothing from elsewhere but the files below
 * `downloadBase`, if that is not ''. Inline styles are for
 * the editor and the terminal, which set them. Sent as a header and written as `<meta>`.
 */
export function pagePolicy(downloadBase: string): string {
  return [
    "default-src 'none'",
    "script-src 'self'",
    "worker-src 'self'",
    `connect-src 'self'${downloadBase && ` ${downloadBase}/`}`,
    "style-src 'self' 'unsafe-inline'",
    "font-src 'self'",
    "img-src 'self' data: blob:",
    "manifest-src 'self'",
    "base-uri 'none'",
    "form-action 'none'",
  ].join('; ');
}

/** Returns the `downloadBase` of the policy in a built page. */
export function downloadBaseIn(html: string): string {
  return /connect-src \S+ (http[^\s;]+)\/;/.exec(html)?.[1] ?? '';
}

/** Content Security Policy of the manual, whose pages embed experiments of the same site. */
export const MANUAL_POLICY = `${pagePolicy('')}; frame-src 'self'`;
