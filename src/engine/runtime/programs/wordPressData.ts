import { proxyRequest } from '../../network/client/proxyRequest.ts';
import { SECOND } from '../../sim/time.ts';
import { parseJson } from './parseJson.ts';
import type { Reply } from './Program.ts';

// There is no SQL. WordPress sends its database a message of our own.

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
export type Stored = { readonly blog: Blog | null } | { readonly error: string };

/** Returns the request that carries a query. `tables` is the database's name and the prefix of its tables. */
export function blogRequest(
  server: { readonly host: string; readonly port: number },
  tables: readonly [database: string, prefix: string],
  query: BlogQuery,
): NonNullable<Reply['dial']> {
  const headers = { Protocol: 'mysql', Tables: tables.map(encodeURIComponent).join('/') };
  return proxyRequest({ ...server, path: JSON.stringify(query), headers }, 0, TIMEOUT_US);
}

/** Returns the blog in parsed JSON; null for anything else, because users can edit its file. */
export function blogIn(value: unknown): Blog | null {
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
