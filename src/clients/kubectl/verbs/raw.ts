import type { Invocation } from '../cli/Command.ts';
import { failureOf } from '../../../engine/kubectl/responses.ts';
import { KubectlError } from '../../../engine/kubectl/errors.ts';
import type { KubeRequest } from '../../../engine/kubectl/KubeRequest.ts';
import { decodeFile } from '../../../engine/kubectl/manifest/decodeFile.ts';

/** Go's client follows so many redirects. */
const REDIRECTS_MAX = 10;

const isProxied = (path: string): boolean => /\/proxy\b/.test(path);

function parseTarget(target: string): Required<Pick<KubeRequest, 'path' | 'query'>> {
  const [path = '', search = ''] = target.split('?');
  return { path, query: Object.fromEntries(new URLSearchParams(search)) };
}

/** Sends a request. Only the proxy subresources redirect; their redirects are followed. */
async function follow(c: Invocation, r: KubeRequest, redirects = 0): Promise<unknown> {
  if (!isProxied(r.path)) return c.client.ask(r);
  const answer = await c.client.send(r);
  const location = answer.headers?.['Location'];
  if (answer.code >= 200 && answer.code < 300) return answer.body;
  if (typeof location !== 'string') throw failureOf(answer);
  if (redirects === REDIRECTS_MAX) throw new KubectlError('stopped after 10 redirects');
  if (/^(\w+:)?\/\//.test(location))
    throw new KubectlError(`not modelled: a redirect to ${location}`);
  const { pathname, search } = new URL(location, `http://host${r.path}`);
  const next = answer.code >= 307 ? r : { method: 'GET' as const };
  return follow(c, { ...next, ...parseTarget(pathname + search) }, redirects + 1);
}

/** `--raw PATH` of get, create, replace and delete. Models: kubectl pkg/rawhttp */
export async function sendRaw(c: Invocation, method: KubeRequest['method']): Promise<void> {
  const { path, query } = parseTarget(c.flags.text('raw'));
  const file = c.flags.text('filename');
  const content = file === '-' ? c.env.stdin : file && c.env.readFile?.(file);
  if (content === undefined) throw new KubectlError(`open ${file}: no such file or directory`);
  const text = isProxied(path) ? content : decodeFile(file === '-' ? 'STDIN' : file, content);
  const body = await follow(c, { method, path, query, ...(text && { body: text }) });
  if (typeof body === 'string') c.env.out(body);
  else if (path === '/version') c.env.out(JSON.stringify(body, undefined, 2));
  else c.env.out(`${JSON.stringify(body)}\n`);
}
