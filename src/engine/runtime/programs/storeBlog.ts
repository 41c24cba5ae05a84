import { dirName } from '../../shell/paths.ts';
import { ToolError } from '../../shell/ToolError.ts';
import { argvOf } from '../argvOf.ts';
import { filesOf, text } from './common.ts';
import { dataOf } from './dataOf.ts';
import { parseJson, parseStrings } from './parseJson.ts';
import type { ProgramHost, Reply, ServerRequest } from './Program.ts';
import type { Blog, Stored } from './wordPressData.ts';
import { blogIn } from './wordPressData.ts';

// MySQL and MariaDB keep a blog in one file of their data directory, so it lasts as long as that does.

const POSTS_MAX = 100;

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
