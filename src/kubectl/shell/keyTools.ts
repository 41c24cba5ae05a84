import { base64Bytes, base64Encode } from '../../engine/api/meta/base64.ts';
import { checkCount } from '../../engine/shell/limits.ts';
import { dirName } from '../../engine/shell/paths.ts';
import type { Tool, ToolContext } from '../../engine/shell/Tool.ts';
import { NotModelled } from '../../engine/shell/ToolError.ts';
import { parseOptions } from '../../engine/shell/tools/options.ts';
import { HOME } from './HomeFiles.ts';

const PLACEHOLDER = base64Encode('A placeholder from Kubarium. It is not a key.');

function writePlaceholder(c: ToolContext, path: string, label: string): void {
  c.files.write(path, `-----BEGIN ${label}-----\n${PLACEHOLDER}\n-----END ${label}-----\n`);
  c.err(`${c.name}: not modelled: cryptography; ${path} holds a placeholder for use in a Secret\n`);
}

/** `ssh-keygen`: writes placeholders, for exercises about Secrets. */
export const sshKeygen: Tool<string> = (c) => {
  const o = parseOptions(c.args, 't= b= f= N= C= q');
  const usual = `${HOME}/.ssh/id_${o.value('t') ?? 'rsa'}`;
  if (!o.has('f') && c.state === undefined) {
    c.out(`Enter file in which to save the key (${(c.state = usual)}): `);
    return { input: 'line' };
  }
  const path = o.value('f') ?? (c.read()?.split('\n')[0]!.trim() || usual);
  c.files.makeDirectories(dirName(path));
  writePlaceholder(c, path, 'OPENSSH PRIVATE KEY');
  c.files.write(`${path}.pub`, `ssh-${o.value('t') ?? 'rsa'} ${PLACEHOLDER} root@${c.hostname}\n`);
  return 0;
};

/** `openssl`: `rand` from the seed, and placeholders for `genrsa` and `req -x509`. */
export const openssl: Tool = (c) => {
  const [verb = '', format, count] = c.args;
  const path = (flag: string): string =>
    c.args.find((_, i) => c.args[i - 1] === flag) ?? '/dev/stdout';
  if (verb === 'rand' && (format === '-hex' || format === '-base64')) {
    checkCount(Number(count));
    const bytes = Array.from({ length: Number(count) }, () => Math.floor(c.random() * 256));
    const hex = bytes.map((byte) => byte.toString(16).padStart(2, '0')).join('');
    c.out(`${format === '-hex' ? hex : base64Bytes(Uint8Array.from(bytes))}\n`);
  } else if (verb === 'genrsa') writePlaceholder(c, path('-out'), 'PRIVATE KEY');
  else if (verb === 'req' && c.args.includes('-x509')) {
    if (c.args.includes('-keyout')) writePlaceholder(c, path('-keyout'), 'PRIVATE KEY');
    writePlaceholder(c, path('-out'), 'CERTIFICATE');
  } else
    throw new NotModelled(`openssl ${verb} (kubectl create token and --as give other identities)`);
  return 0;
};
