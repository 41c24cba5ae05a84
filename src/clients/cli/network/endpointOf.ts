/** Returns the host and port to connect to for the URL of a server or a proxy. */
export function endpointOf({ protocol, hostname, port }: URL): { host: string; port: number } {
  const usualPort = protocol.startsWith('socks') ? 1080 : protocol === 'https:' ? 443 : 80;
  return { host: hostname.replace(/^\[|\]$/g, ''), port: port === '' ? usualPort : Number(port) };
}
