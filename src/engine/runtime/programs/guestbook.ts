import { splitTarget } from '../../network/sockets/requestTarget.ts';
import { bind, GRACEFUL, parameterOf, text } from './common.ts';
import { parseJson } from './parseJson.ts';
import type { Model, ProgramHost } from './Program.ts';
import { redisRequest } from './redis/redis.ts';

const PAGE = `<html>
<head><title>Guestbook</title></head>
<body>
<h2>Guestbook</h2>
<p>Read: guestbook.php?cmd=get</p>
<p>Write: guestbook.php?cmd=set&amp;value=TEXT</p>
</body>
</html>
`;

/** Returns the address of the Redis Service for writes or reads. v5 renamed both. */
function redisHost({ spec: { image, env } }: ProgramHost, writes: boolean): string {
  const roles = image.endsWith(':v5') ? ['follower', 'leader'] : ['slave', 'master'];
  const role = roles[Number(writes)]!;
  if (env['GET_HOSTS_FROM'] !== 'env') return `redis-${role}`;
  return env[`REDIS_${role.toUpperCase()}_SERVICE_HOST`] ?? '127.0.0.1';
}

/** The frontend of the guestbook tutorial. It writes to Redis' leader and reads from a follower. */
export const guestbook: Model = {
  start: (_, host) =>
    bind(host, { onTerm: GRACEFUL, server: { model: 'gb-frontend', sockets: [{ port: 80 }] } }),
  respond({ path: target, upstream }, _, host) {
    const [path] = splitTarget(target);
    if (path === '/' || path === '/index.html') return { ...text(PAGE), cacheable: true };
    if (path !== '/guestbook.php') return text('<h1>Not Found</h1>\n', 404);
    const writes = parameterOf(target, 'cmd') === 'set';
    const address = redisHost(host, writes);
    if (upstream === undefined) {
      const key = parameterOf(target, 'key') ?? 'guestbook';
      const argv = writes ? ['SET', key, parameterOf(target, 'value') ?? ''] : ['GET', key];
      return { upstream: redisRequest(address, argv) };
    }
    const value = typeof upstream === 'object' ? parseJson(upstream.body) : undefined;
    if (value === undefined || (value instanceof Object && 'error' in value)) {
      return text(`Fatal error: no result from Redis [tcp://${address}:6379]\n`, 500);
    }
    return text(writes ? '{"message": "Updated"}' : `{"data": ${JSON.stringify(value ?? '')}}`);
  },
};
