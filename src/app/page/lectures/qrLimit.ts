/** A longer link makes a code too fine to scan from a seat. */
export const QR_LINK_MAX = 460;
