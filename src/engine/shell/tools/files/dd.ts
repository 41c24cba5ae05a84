import { SECOND } from '../../../sim/time.ts';
import { byteLength, fromBytes, sliceBytes } from '../../../go/bytes.ts';
import type { Tool, ToolContext } from '../../Tool.ts';
import { NotModelled } from '../../ToolError.ts';
import { attempt, BUSY, isEndless, readOperand } from '../input.ts';
import { humanSize, parseSize } from '../units.ts';

/** dd copies 1 GB in a second. */
const BYTES_PER_US = 1000;

/** More random bytes than these are not generated: they have their size, and read as zeros. */
export const RANDOM_BYTES_MAX = 65_536;

const OPERAND =
  /^(if|of|bs|count|skip|status)=|^(conv=f(data)?sync|[io]flag=(direct|d?sync|fullblock))$/;

function readRange(c: ToolContext, name: string, start: number, length: number): [string, number] {
  if (isEndless(name)) {
    if (name === '/dev/zero' || length > RANDOM_BYTES_MAX) return ['', length];
    return [fromBytes(Array.from({ length }, () => Math.floor(c.random() * 256))), 0];
  }
  const { text, zeros = 0 } = name === '-' ? { text: readOperand(c, name) } : c.files.open(name);
  const part = sliceBytes(text, start, start + length);
  return [part, Math.max(0, Math.min(length, byteLength(text) + zeros - start) - byteLength(part))];
}

function summary(c: ToolContext, bytes: number, block: number): string {
  const records = `${Math.floor(bytes / block)}+${bytes % block === 0 ? 0 : 1} records`;
  const seconds = (Math.ceil(bytes / BYTES_PER_US) / SECOND).toFixed(6);
  const rate = c.busybox ? 'seconds, 953.7MB/s' : 's, 1.0 GB/s';
  const size = `${bytes} bytes (${humanSize(bytes, true)}B)`;
  return `${records} in\n${records} out\n${size} copied, ${seconds} ${rate}\n`;
}

/** `dd`. Its state is the number of bytes, while the time for copying them passes. */
export const dd: Tool<number> = (c) => {
  const unknown = c.args.find((arg) => !OPERAND.test(arg));
  if (unknown !== undefined) throw new NotModelled(`operand ${unknown}`);
  const value = (key: string): string | undefined =>
    c.args.findLast((arg) => arg.startsWith(`${key}=`))?.slice(key.length + 1);
  const block = parseSize(value('bs') ?? '512') || 1;
  if (c.state !== undefined) {
    if (value('status') !== 'none') c.err(summary(c, c.state, block));
    return 0;
  }
  const [input = '-', output = '/dev/stdout', count] = ['if', 'of', 'count'].map(value);
  const busy = { ...BUSY, memoryBytes: block };
  if (isEndless(input) && count === undefined) {
    if (output === '/dev/null' || (!value('of') && c.discardsOutput())) return busy;
    throw new NotModelled('copying without end; add count=');
  }
  const length = count === undefined ? Infinity : block * parseSize(count);
  const [text, zeros] = readRange(c, input, block * parseSize(value('skip') ?? '0'), length);
  if (!attempt(c, `error writing '${output}'`, () => c.files.write(output, text, zeros))) return 1;
  c.state = byteLength(text) + zeros;
  return { ...busy, until: c.now + Math.ceil(c.state / BYTES_PER_US) };
};
