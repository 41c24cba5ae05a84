import type { Certificate } from '../../../engine/api/certificates/Certificate.ts';
import { isKey, withoutByteOrderMark } from '../../../engine/api/certificates/keyPair.ts';
import type { Placeholder } from '../../../engine/api/certificates/placeholders.ts';
import { fromPem, pemText, toPem } from '../../../engine/api/certificates/placeholders.ts';
import { pemBlocks, readCertificates } from '../../../engine/api/certificates/readPem.ts';
import { randomUuid } from '../../../engine/shell/system/KernelFiles.ts';
import type { ToolContext } from '../../../engine/shell/Tool.ts';
import { FileError, NotModelled, ToolError } from '../../../engine/shell/ToolError.ts';
import { base64Encode } from '../../../engine/go/base64.ts';

/** Labels of PEM. */
export const KEY = 'PRIVATE KEY';
export const PUBLIC_KEY = 'PUBLIC KEY';
export const REQUEST = 'CERTIFICATE REQUEST';
export const CERTIFICATE = 'CERTIFICATE';

/** Writes the placeholder of a new key, and returns what identifies it. */
export function writeKey(c: ToolContext, path = '/dev/stdout', label = KEY): string {
  const key = randomUuid(c);
  c.files.write(path, toPem(label, { key }));
  c.err(
    `${c.name}: not modelled: cryptography; ${path} holds a placeholder that works only here\n`,
  );
  return key;
}

/** Returns the text of a file that should hold PEM with a label. */
export function readPem(c: ToolContext, label: string, path = '/dev/stdin'): string {
  try {
    return withoutByteOrderMark(c.files.read(path));
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    const what = label.toLowerCase();
    throw new ToolError(
      `Could not open file or uri for loading ${what} from ${path}: ${error.reason}`,
    );
  }
}

function notFound(label: string, path = '<stdin>'): ToolError {
  return new ToolError(`Could not find ${label.toLowerCase()} from ${path}`);
}

/** Reads the placeholder of a key or a request. */
export function readPlaceholder(c: ToolContext, label: string, path?: string): Placeholder {
  const blocks = pemBlocks(readPem(c, label, path));
  const block = blocks.find((b) => (label === KEY ? isKey(b) : b.label === label));
  if (!block) throw notFound(label, path);
  const content = fromPem(block.label, block.text);
  if (content) return content;
  throw new NotModelled(`a real ${label.toLowerCase()}`);
}

/** Returns a text as PEM; one that begins as a sequence of DER is taken for a certificate. */
function asPem(text: string): string {
  if (!text.startsWith('0') || text.includes('-----BEGIN ')) return text;
  return pemText(CERTIFICATE, base64Encode(text));
}

/** Reads the first certificate of a file, which may be real and in DER. Unlike Go, OpenSSL skips no damaged one. */
export function readCertificate(
  c: ToolContext,
  path?: string,
): { facts: Certificate; pem: string } {
  const text = asPem(readPem(c, CERTIFICATE, path));
  const [first = ''] = /^-----BEGIN CERTIFICATE-----[^-]*-----.*/m.exec(text) ?? [];
  const pem = pemBlocks(first)[0]?.text;
  const [facts] = readCertificates(pem ?? '');
  if (!pem || !facts) throw notFound(CERTIFICATE, path);
  return { facts, pem };
}
