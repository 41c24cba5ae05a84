import type { Invocation } from '../cli/Command.ts';

/** `kubectl get --raw PATH`. Models: kubectl pkg/rawhttp */
export async function getRaw(c: Invocation): Promise<void> {
  const [path, search = ''] = c.flags.text('raw').split('?');
  const query = Object.fromEntries(new URLSearchParams(search));
  const body = await c.client.ask({ method: 'GET', path: path!, query });
  c.env.out(typeof body === 'string' ? body : `${JSON.stringify(body)}\n`);
}
