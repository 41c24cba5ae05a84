import { escapeHtml } from '../../../go/escapeHtml.ts';
import { splitTarget } from '../../network/sockets/requestTarget.ts';
import { WORDPRESS_DEFAULT_HOST, WORDPRESS_HOST, wordPressHost } from '../calls/knownClients.ts';
import { serviceNamed } from '../calls/serviceNamed.ts';
import { isWordPress, valueOrFile } from './clientLogin.ts';
import type { ProgramHost, Reply, ServerRequest } from './Program.ts';
import type { Call, CallSettings } from './standInCalls.ts';
import { isProbe, replyAfterCalls } from './standInCalls.ts';

// The statuses follow `wp_not_installed`, `dead_db` and wp-load.php in the source of WordPress 6.1.

/** A name with dots may be outside of the cluster, unless it is below that of a Service. */
function mayBeOutside(host: string, { objects, podKey }: ProgramHost): boolean {
  const [, parent] = host.split(/\.(.*)/);
  if (parent === undefined) return false;
  return !objects || serviceNamed(objects(), parent, podKey.split('/')[0]!) === '';
}

/** Returns the database that WordPress cannot do without. */
export function wordPressDatabase(container: ProgramHost): Call | undefined {
  if (!isWordPress(container) || !isConfigured(container)) return undefined;
  const address = wordPressHost(
    valueOrFile(WORDPRESS_HOST, container, WORDPRESS_DEFAULT_HOST) ?? '',
  );
  const [, host, port = 3306] = /^([\w.-]+)(?::(\d+))?$/.exec(address) ?? [];
  if (!host || host === 'localhost' || mayBeOutside(host, container)) return undefined;
  return {
    host,
    calledPort: Number(port),
    where: WORDPRESS_HOST,
    scheme: 'mysql',
    path: '',
    service: '',
  };
}

function isConfigured({ spec }: ProgramHost): boolean {
  return Object.keys(spec.env).some((name) => name.startsWith('WORDPRESS_DB_'));
}

/** Returns the reply of a WordPress that is not installed yet; undefined for another image, a probe or a static file. */
export function wordPressReply(
  request: ServerRequest,
  settings: CallSettings | undefined,
  host: ProgramHost,
): Reply | undefined {
  const [path] = splitTarget(request.path);
  if (!isWordPress(host) || isProbe(request) || /\.(?!php$)\w+$/.test(path)) return undefined;
  const reply = replyAfterCalls(request, settings, host, '');
  const { response } = reply;
  if (!response) return reply;
  const headers = { ...response.headers, 'Content-Type': 'text/html; charset=utf-8' };
  const page = (status: number, heading: string, text: string): Reply => {
    const body = `<h1>${heading}</h1>\n<p>${escapeHtml(text.replace(`${heading}: `, '').trim())}</p>\n`;
    return { ...reply, response: { ...response, status, headers, body } };
  };
  if (response.status !== 200)
    return page(500, 'Error establishing a database connection', response.body);
  const [Location, heading] = isConfigured(host)
    ? ['/wp-admin/install.php', 'Install WordPress']
    : ['/wp-admin/setup-config.php', 'WordPress needs a database'];
  return path === Location
    ? page(200, heading, 'The form is not modelled.')
    : {
        ...reply,
        response: { ...response, status: 302, headers: { ...headers, Location }, body: '' },
      };
}
