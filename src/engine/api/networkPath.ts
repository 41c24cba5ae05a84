/**
 * The path of a request command that goes into the network and not to the API server. Its body is
 * a `TerminalTask`, and that of its response a `Finding`. No HTTP client can send it: it has no slash.
 */
export const NETWORK_PATH = 'network';
