import { base64Encode } from '../../engine/go/base64.ts';
import { dirName } from '../../engine/shell/paths.ts';
import type { Tool } from '../../engine/shell/Tool.ts';
import { readLine } from '../../engine/shell/tools/input.ts';
import { parseOptions } from '../../engine/shell/tools/options.ts';
import { KEY, writeKey } from './openssl/pemFiles.ts';

/** The question that `ssh-keygen` has asked: for the file, or whether to overwrite it. */
interface KeyQuestion {
  readonly path: string;
  readonly overwrites: boolean;
}

/** `ssh-keygen`: writes placeholders, for exercises about Secrets. */
export const sshKeygen: Tool<KeyQuestion> = (c) => {
  const o = parseOptions(c.args, 't= b= f= N= C= q');
  const type = o.value('t') ?? 'rsa';
  const asked = c.state;
  if (!o.has('f') && !asked) {
    c.state = { path: `${c.env['HOME']}/.ssh/id_${type}`, overwrites: false };
    c.out(`Enter file in which to save the key (${c.state.path}): `);
    return { input: 'line' };
  }
  const answer = asked ? (readLine(c) ?? '').trim() : '';
  if (asked?.overwrites && !answer.startsWith('y')) return 1;
  const path = asked?.overwrites ? asked.path : (o.value('f') ?? (answer || asked!.path));
  if (!asked?.overwrites && c.files.find(path)) {
    c.state = { path, overwrites: true };
    c.out(`${path} already exists.\nOverwrite (y/n)? `);
    return { input: 'line' };
  }
  c.files.makeDirectories(dirName(path));
  const key = writeKey(c, path, `OPENSSH ${KEY}`);
  const comment = o.value('C') ?? `root@${c.hostname}`;
  c.files.write(`${path}.pub`, `ssh-${type} ${base64Encode(`placeholder ${key}`)} ${comment}\n`);
  return 0;
};
