import { proxyRequest } from '../../network/client/proxyRequest.ts';
import { dirName } from '../../shell/paths.ts';
import { ToolError } from '../../shell/ToolError.ts';
import { SECOND } from '../../sim/time.ts';
import { argvOf } from '../argvOf.ts';
import { filesOf, text } from './common.ts';
import { dataOf } from './dataOf.ts';
import { parseJson, parseStrings } from './parseJson.ts';
import type { ProgramHost, Reply, ServerRequest } from './Program.ts';

// There is no SQL. WordPress sends a message of our own, and MySQL keeps the blog in one file of its data directory.

const POSTS_MAX = 100;
const TIMEOUT_US = 30 * SECOND;

/** A post of a blog. */
export interface Post {
  readonly title: string;
  readonly content: string;
}

/** An installed WordPress. Its oldest post comes first. */
export interface Blog {
  readonly title: string;
  readonly posts: readonly Post[];
}

/** What WordPress asks of its database. Each returns the blog. */
export type BlogQuery =
  | readonly ['read']
  | readonly ['install', title: string]
  | readonly ['post', title: string, content: string];

/** The database's answer. The blog is null before its installation. */
type Stored = { readonly blog: Blog | null } | { readonly error: string };

/** Returns the request that carries a query. `tables` is the database's name and the prefix of its tables. */
export function blogRequest(
  server: { readonly host: string; readonly port: number },
  tables: readonly [database: string, prefix: string],
  query: BlogQuery,
): NonNullable<Reply['dial']> {
  const headers = { Protocol: 'mysql', Tables: tables.map(encodeURIComponent).join('/') };
  return proxyRequest({ ...server, path: JSON.stringify(query), headers }, 0, TIMEOUT_US);
}

function blogIn(value: unknown): Blog | null {
  const { title, posts } = (value ?? {}) as Partial<Blog>;
  const isPost = (post: Partial<Post> | null): boolean =>
    typeof post?.title === 'string' && typeof post.content === 'string';
  return typeof title === 'string' && Array.isArray(posts) && posts.every(isPost)
    ? { title, posts }
    : null;
}

/** Reads the answer to a `blogRequest`; undefined if the server's data is not modelled. */
export function storedIn(body: string | undefined): Stored | undefined {
  const { blog, error } = (parseJson(body) ?? {}) as { blog?: unknown; error?: unknown };
  if (typeof error === 'string') return { error };
  return blog === undefined ? undefined : { blog: blogIn(blog) };
}

function changed(blog: Blog | null, [verb, title = '', content = '']: readonly string[]) {
  if (!blog) return verb === 'install' ? { title, posts: [] } : null;
  return verb === 'post' ? { ...blog, posts: [...blog.posts, { title, content }] } : blog;
}

function runQuery(query: readonly string[], path: string, host: ProgramHost): Stored {
  const files = filesOf(host);
  const before = blogIn(parseJson(files.find(path)?.text));
  const blog = changed(before, query);
  if (!blog || blog === before) return { blog };
  if (blog.posts.length > POSTS_MAX) return { error: `not modelled: more than ${POSTS_MAX} posts` };
  try {
    files.makeDirectories(dirName(path));
    files.write(path, JSON.stringify(blog));
    return { blog };
  } catch (error) {
    if (!(error instanceof ToolError)) throw error;
    return { error: error.message };
  }
}

/** Returns the reply of MySQL or MariaDB to a `blogRequest`; undefined for any other request. */
export function blogReply({ headers, path }: ServerRequest, host: ProgramHost): Reply | undefined {
  const tables = headers['Tables'];
  if (tables === undefined) return undefined;
  const { spec } = host;
  const data = dataOf({ argv: argvOf(spec), env: spec.env, cwd: '/' }, host);
  const stored = data && runQuery(parseStrings(path), `${data.path}/${tables}blog.json`, host);
  return text(JSON.stringify(stored ?? {}));
}
