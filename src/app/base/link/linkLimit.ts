/** The most characters that a link carries. They are in the fragment, so no server's limit applies. */
export const LINK_MAX = 16_384;
