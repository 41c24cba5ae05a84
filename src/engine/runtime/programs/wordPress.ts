import { escapeHtml } from '../../go/escapeHtml.ts';
import { splitTarget } from '../../network/sockets/requestTarget.ts';
import {
  configuresWordPress,
  WORDPRESS_DEFAULT_HOST,
  WORDPRESS_HOST,
  wordPressHost,
} from '../calls/knownClients.ts';
import { serviceNamed } from '../calls/serviceNamed.ts';
import { isWordPress, valueOrFile } from './clientLogin.ts';
import { headerOf, parameterOf } from './common.ts';
import type { ProgramHost, Reply, ServerRequest } from './Program.ts';
import type { Call, CallSettings } from './standInCalls.ts';
import { callsOf, isProbe, replyAfterCalls } from './standInCalls.ts';
import type { Blog, BlogQuery } from './wordPressData.ts';
import { blogRequest, storedIn } from './wordPressData.ts';
import { INSTALL_PATH, NEW_POST_PATH, WordPressPages } from './wordPressPages.ts';

// The statuses follow `wp_not_installed`, `dead_db` and wp-load.php in the source of WordPress 6.1.

const SETUP_PATH = '/wp-admin/setup-config.php';
const NO_CONNECTION = 'Error establishing a database connection';

/** A page with its status, or a redirect. */
type Page = { readonly status: number; readonly body: string } | { readonly location: string };

/** A name with dots may be outside of the cluster, unless it is that of a Service or below one. */
function mayBeOutside(host: string, { objects, podKey }: ProgramHost): boolean {
  const [, parent] = host.split(/\.(.*)/);
  if (parent === undefined) return false;
  const namespace = podKey.split('/')[0]!;
  return !objects || [host, parent].every((name) => !serviceNamed(objects(), name, namespace));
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
  return Object.keys(spec.env).some((name) => configuresWordPress(spec.image, name));
}

function message(status: number, heading: string, text: string): Page {
  return { status, body: `<h1>${heading}</h1>\n<p>${escapeHtml(text.trim())}</p>\n` };
}

function queryOf({ method, path, body = '' }: ServerRequest): BlogQuery {
  const field = (name: string): string => parameterOf(`?${body}`, name)?.trim() ?? '';
  const posted = method === 'POST' && splitTarget(path)[0];
  if (posted === INSTALL_PATH) return ['install', field('weblog_title')];
  const [title, content] = [field('post_title'), field('content')];
  return posted === NEW_POST_PATH && title + content !== '' ? ['post', title, content] : ['read'];
}

function pagesFor(request: ServerRequest): WordPressPages {
  return new WordPressPages(headerOf(request, 'accept-language'));
}

/** `blog` is null before the installation, and undefined if the database's data is not modelled. */
function pageOf(request: ServerRequest, blog: Blog | null | undefined): Page {
  const [path] = splitTarget(request.path);
  const pages = pagesFor(request);
  const found = (body: string): Page => ({ status: 200, body });
  if (!blog && path !== INSTALL_PATH) return { location: INSTALL_PATH };
  if (blog === undefined) return found(pages.withoutData());
  if (!blog) return found(pages.installer(false));
  if (queryOf(request)[0] !== 'read') return { location: '/' };
  if (path === INSTALL_PATH) return found(pages.installer(true));
  if (path === NEW_POST_PATH) return found(pages.editor());
  if (path !== '/' && path !== '/index.php') return found(pages.other());
  const number = parameterOf(request.path, 'p');
  if (number === undefined) return found(pages.home(blog));
  const post = blog.posts[Number(number) - 1];
  return { status: post ? 200 : 404, body: pages.post(post) };
}

/** Returns the page, or first the query for it. It follows the calls, which have checked the login. */
function afterLogin(
  request: ServerRequest,
  settings: CallSettings | undefined,
  host: ProgramHost,
): Page | Pick<Reply, 'dial'> {
  const call = settings && callsOf(settings, host).find(({ where }) => where === WORDPRESS_HOST);
  if (!call) return pageOf(request, undefined);
  const { dialled = [] } = request;
  const earlier = { ...request, dialled: dialled.slice(0, -1) };
  const hasQueried = dialled.length > 0 && !replyAfterCalls(earlier, settings, host, '').dial;
  if (!hasQueried) {
    const database = valueOrFile('WORDPRESS_DB_NAME', host) ?? 'wordpress';
    const prefix = valueOrFile('WORDPRESS_TABLE_PREFIX', host) ?? 'wp_';
    const server = { host: call.host, port: call.calledPort };
    return { dial: blogRequest(server, [database, prefix], queryOf(request)) };
  }
  const { outcome, response } = dialled.at(-1)!;
  if (outcome === 'timeout' || outcome === 'refused')
    return message(500, NO_CONNECTION, `${call.host}:${call.calledPort}: ${outcome}`);
  const stored = storedIn(response?.body);
  return stored && 'error' in stored
    ? message(500, 'Database error', stored.error)
    : pageOf(request, stored?.blog);
}

/** Returns the reply of WordPress; undefined for another image, a probe or a static file. */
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
  const send = (page: Page): Reply => ({
    ...reply,
    response:
      'location' in page
        ? { ...response, status: 302, headers: { ...headers, Location: page.location }, body: '' }
        : { ...response, ...page, headers },
  });
  if (response.status !== 200)
    return send(message(500, NO_CONNECTION, response.body.replace(`${NO_CONNECTION}: `, '')));
  if (!isConfigured(host)) {
    const setup = { status: 200, body: pagesFor(request).setup() };
    return send(path === SETUP_PATH ? setup : { location: SETUP_PATH });
  }
  const next = afterLogin(request, settings, host);
  return 'status' in next || 'location' in next ? send(next) : next;
}
