/** Maximum manifest size, in bytes of a file or characters of a text. */
export const MANIFEST_MAX = 10_000_000;
