/** The path of a request command that goes to an etcd member. No HTTP client can send it: it has no slash. */
export const ETCD_PATH = 'etcd';
