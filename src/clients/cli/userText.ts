import { decodeBytes } from '../../engine/shell/text/decodeBytes.ts';
import { notText } from '../../engine/kubectl/manifest/decodeFile.ts';
import { MANIFEST_MAX } from '../kubectl/manifest/manifestMax.ts';
import { UsageError } from './Subcommand.ts';

/** Reads a file or a pipe to its end. Refuses all of it if it is larger than 10 MB or `decode` refuses it. */
export async function userText(
  name: string,
  stream: AsyncIterable<Buffer>,
  decode = decodeBytes,
): Promise<string> {
  const chunks: Buffer[] = [];
  let length = 0;
  try {
    for await (const chunk of stream) {
      length += chunk.length;
      if (length > MANIFEST_MAX) break;
      chunks.push(chunk);
    }
  } catch (error) {
    // Node's message is `CODE: reason, call 'path'`.
    const reason = (error as Error).message.replace(/^\w+: ([^,]*).*/s, '$1');
    throw new UsageError(`${name}: ${reason}`, { cause: error });
  }
  if (length > MANIFEST_MAX) throw new UsageError(`${name} is larger than 10 MB`);
  const decoded = decode(Buffer.concat(chunks));
  if ('text' in decoded) return decoded.text;
  throw new UsageError(notText(name, decoded));
}
