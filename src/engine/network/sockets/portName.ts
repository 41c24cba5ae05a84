/** The entries of `/etc/services` that are common in a cluster. */
const NAMES: Readonly<Record<number, string>> = {
  22: 'ssh',
  53: 'domain',
  80: 'http',
  443: 'https',
  3306: 'mysql',
  5432: 'postgresql',
  6379: 'redis',
  8080: 'http-alt',
};

/** Returns a port as tools print it with and without `-n`. */
export function portName(port: number, isNumeric: boolean): string {
  return (!isNumeric && NAMES[port]) || `${port}`;
}
