import { md5, sha1 } from '@noble/hashes/legacy.js';
import { sha224, sha256, sha384, sha512 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { base64Decode, base64Encode } from '../../../go/base64.ts';
import { fromBytes, toBytes } from '../../../go/bytes.ts';
import type { Tool } from '../../Tool.ts';
import { NotModelled, ToolError } from '../../ToolError.ts';
import {
  BUSY,
  forOperands,
  isEndless,
  orStandardInput,
  printLines,
  readLines,
  readOperand,
} from '../input.ts';
import { parseOptions } from '../options.ts';

function chunks(text: string, size: number): readonly string[] {
  const length = Math.ceil(text.length / size);
  return Array.from({ length }, (_, i) => text.slice(i * size, (i + 1) * size));
}

const base64: Tool = (c) => {
  const o = parseOptions(c.args, 'd|D|decode w|wrap= i|ignore-garbage');
  const input = readOperand(c, o.operands[0] ?? '-');
  c.spend(input.length >> 4);
  if (!o.has('d')) {
    const [text, width] = [base64Encode(input), o.number('w', 76)];
    if (width >= 1) return printLines(c, chunks(text, width));
    c.out(text);
    return 0;
  }
  const text = input.replace(o.has('i') ? /[^A-Za-z\d+/=]/g : /\n/g, '');
  const valid = /^[A-Za-z\d+/=]*/.exec(text)![0];
  const binary = valid.split(/=+/).map(base64Decode).join('');
  c.out(fromBytes(Array.from(binary, (char) => char.charCodeAt(0))));
  if (valid !== text || text.length % 4 !== 0) throw new ToolError('invalid input');
  return 0;
};

function checksum(hash: (bytes: Uint8Array) => Uint8Array): Tool {
  return (c) => {
    const o = parseOptions(c.args, 'c|check');
    if (isEndless(o.operands[0])) return BUSY;
    const sum = (name: string): string => bytesToHex(hash(toBytes(readOperand(c, name))));
    if (o.has('c')) {
      const results = readLines(c, o.operands).map((line) => {
        const [, expected, name = ''] = /^(\w+) [ *]?(.*)/.exec(line) ?? [];
        return `${name}: ${sum(name) === expected ? 'OK' : 'FAILED'}`;
      });
      printLines(c, results);
      return results.length > 0 && results.every((line) => line.endsWith('OK')) ? 0 : 1;
    }
    const lines: string[] = [];
    const code = forOperands(c, orStandardInput(o.operands), '%', (n) =>
      lines.push(`${sum(n)}  ${n}`),
    );
    printLines(c, lines);
    return code;
  };
}

const isPrintable = (byte: number): boolean => byte >= 32 && byte < 127;

const xxd: Tool = (c) => {
  const o = parseOptions(c.args, 'p r');
  if (o.has('r') && !o.has('p')) throw new NotModelled('-r without -p');
  const input = readOperand(c, o.operands[0] ?? '-');
  const bytes = toBytes(input);
  c.spend(bytes.length);
  if (o.has('r')) {
    const pairs = input.replace(/\s/g, '').match(/[\da-f]{2}/gi) ?? [];
    c.out(fromBytes(pairs.map((pair) => Number.parseInt(pair, 16))));
    return 0;
  }
  if (o.has('p')) return printLines(c, chunks(bytesToHex(bytes), 60));
  const lines = chunks(bytesToHex(bytes), 32).map((hex, i) => {
    const text = fromBytes(bytes.slice(i * 16, i * 16 + 16).map((b) => (isPrintable(b) ? b : 46)));
    return `${(i * 16).toString(16).padStart(8, '0')}: ${chunks(hex, 4).join(' ').padEnd(39)}  ${text}`;
  });
  return printLines(c, lines);
};

/** Tools that encode or hash bytes. */
export const ENCODING_TOOLS: Readonly<Record<string, Tool>> = {
  base64,
  xxd,
  md5sum: checksum(md5),
  sha1sum: checksum(sha1),
  sha224sum: checksum(sha224),
  sha256sum: checksum(sha256),
  sha384sum: checksum(sha384),
  sha512sum: checksum(sha512),
};
