import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { toPem } from '../../../engine/api/certificates/placeholders.ts';
import { publicKeyDer } from '../../../engine/api/certificates/publicKey.ts';
import { toBytes } from '../../../engine/go/bytes.ts';
import type { ToolContext } from '../../../engine/shell/Tool.ts';
import { NotModelled } from '../../../engine/shell/ToolError.ts';
import type { Options } from '../../../engine/shell/tools/options.ts';
import { PUBLIC_KEY, readPlaceholder } from './pemFiles.ts';

/** `openssl rsa -pubin`: converts a public key, as the guide of kubeadm does before it hashes one. */
export function convertPublicKey(c: ToolContext, o: Options): void {
  if (!o.has('pubin')) throw new NotModelled(`${c.args[0]} without -pubin`);
  const key = readPlaceholder(c, PUBLIC_KEY, o.value('in'));
  const isDer = /^der$/i.test(o.value('outform') ?? '');
  if (c.args[0] === 'rsa') c.err('writing RSA key\n');
  c.files.write(
    o.value('out') ?? '/dev/stdout',
    isDer ? publicKeyDer(key) : toPem(PUBLIC_KEY, key),
  );
}

/** `openssl dgst`, with SHA-256. */
export function digest(c: ToolContext, o: Options): void {
  for (const path of o.operands.length > 0 ? o.operands : [undefined]) {
    const text = c.files.read(path ?? '/dev/stdin');
    c.out(`SHA2-256(${path ?? 'stdin'})= ${bytesToHex(sha256(toBytes(text)))}\n`);
  }
}
