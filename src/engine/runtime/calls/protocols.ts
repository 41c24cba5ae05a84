/** Servers that do not speak HTTP: a word for them in schemes, images and variables, and their port. */
const SERVERS: readonly (readonly [word: RegExp, port: number])[] = [
  [/postg|pgvector|^pg/i, 5432],
  [/mysql|maria/i, 3306],
  [/sqlserver|mssql/i, 1433],
  [/oracle/i, 1521],
  [/mongo/i, 27_017],
  [/redis|valkey/i, 6379],
  [/memcache/i, 11_211],
  [/amqp|rabbit/i, 5672],
  [/kafka/i, 9092],
  [/zookeeper/i, 2181],
  [/nats/i, 4222],
  [/mqtt|mosquitto/i, 1883],
  [/cassandra/i, 9042],
];

/** The port of MySQL's X Plugin. */
export const MYSQL_X_PORT = 33_060;

/** The usual port of OpenTelemetry's gRPC, which is written as an HTTP URL. */
const OTLP_GRPC = 4317;

/** Returns the usual port of the server that a scheme, an image or a variable names, or 0. */
export function serverPort(name: string): number {
  return SERVERS.find(([word]) => word.test(name))?.[1] ?? 0;
}

/** Returns the port that a scheme implies, or 0. */
export function schemePort(scheme: string): number {
  return scheme === 'http' ? 80 : scheme === 'https' ? 443 : serverPort(scheme);
}

/** Returns whether a port is the usual one of such a server. */
export function isServerPort(port: number): boolean {
  return SERVERS.some(([, usual]) => usual === port);
}

/** Returns whether a scheme asks for TLS. */
export function isTls(scheme: string): boolean {
  return /^(?:http|ws|grpc|redis|amqp|mqtt|ldap)s$/.test(scheme);
}

/** Returns whether a call is sent as HTTP. Without a scheme it is, unless its port is known for another protocol. */
export function isHttp(scheme: string, port: number): boolean {
  return (
    port !== OTLP_GRPC &&
    (scheme === 'http' || (scheme === '' && !isServerPort(port) && port !== 443))
  );
}
