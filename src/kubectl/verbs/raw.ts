import type { Invocation } from '../cli/Command.ts';
import { KubectlError } from '../client/errors.ts';
import type { KubeRequest } from '../client/Transport.ts';

/** `--raw PATH` of get, create, replace and delete. Models: kubectl pkg/rawhttp */
export async function sendRaw(c: Invocation, method: KubeRequest['method']): Promise<void> {
  const [path = '', search = ''] = c.flags.text('raw').split('?');
  const query = Object.fromEntries(new URLSearchParams(search));
  const file = c.flags.text('filename');
  const text = file === '-' ? c.env.stdin : file && c.env.readFile?.(file);
  if (text === undefined) throw new KubectlError(`open ${file}: no such file or directory`);
  const body = await c.client.ask({ method, path, query, ...(text && { body: text }) });
  if (typeof body === 'string') c.env.out(body);
  else if (path === '/version') c.env.out(JSON.stringify(body, undefined, 2));
  else c.env.out(`${JSON.stringify(body)}\n`);
}
