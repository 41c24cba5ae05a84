import type { Mount } from '../../FileSystem.ts';
import { isWithin } from '../../paths.ts';
import { byteLength, sliceBytes } from '../../../go/bytes.ts';
import type { Tool, ToolContext } from '../../Tool.ts';
import { NotModelled } from '../../ToolError.ts';
import { forOperands, printLines } from '../input.ts';
import type { Options } from '../options.ts';
import { parseOptions } from '../options.ts';
import { alignRows, humanSize, parseSize } from '../units.ts';
import { diskUsage, nodeBytes, walk } from './walk.ts';

/** The size of a mount that has none of its own. */
const DISK_BYTES = 100 * 1024 * 1024 * 1024;

function amount(c: ToolContext, o: Options, bytes: number): string {
  if (o.has('h')) return humanSize(bytes, c.busybox);
  return String(Math.ceil(bytes / (o.has('b') ? 1 : o.has('m') ? 1024 * 1024 : 1024)));
}

const du: Tool = (c) => {
  const o = parseOptions(c.args, 's|summarize h|human-readable k m b a c d|max-depth=');
  const maxDepth = o.has('s') ? 0 : o.number('d', Infinity);
  const sums = [0];
  const code = forOperands(
    c,
    o.operands.length > 0 ? o.operands : ['.'],
    "cannot access '%'",
    (root) => {
      for (const { path, node, depth } of walk(c, root, { entriesFirst: true })) {
        const bytes = (o.has('b') ? nodeBytes(node) : diskUsage(node)) + (sums[depth + 1] ?? 0);
        [sums[depth], sums[depth + 1]] = [(sums[depth] ?? 0) + bytes, 0];
        const isShown = depth === 0 || o.has('a') || node.kind === 'directory';
        if (isShown && depth <= maxDepth) c.out(`${amount(c, o, bytes)}\t${path}\n`);
      }
    },
  );
  if (o.has('c')) c.out(`${amount(c, o, sums[0]!)}\ttotal\n`);
  return code;
};

const df: Tool = (c) => {
  const o = parseOptions(c.args, 'h|human-readable k m P T');
  const { files } = c;
  const named = o.operands.map((path) => files.stat(path) && files.mountOf(files.realPath(path))!);
  const mounts =
    named.length > 0 ? named : files.mounts().filter((m) => !/proc|sysfs|cgroup/.test(m.type));
  const row = (m: Mount): readonly string[] => {
    const inner = files.mounts().filter((other) => other.path.length > m.path.length);
    const stored = walk(c, m.path, { quiet: true })
      .filter((e) => e.node.kind === 'file' && !inner.some((other) => isWithin(e.path, other.path)))
      .reduce((sum, e) => sum + diskUsage(e.node), 0);
    const size = m.sizeBytes ?? DISK_BYTES;
    // Files are rounded up to blocks here, but a volume fills by the byte.
    const used = Math.min(stored, m.sizeBytes ?? Infinity);
    const sizes = [size, used, Math.max(0, size - used)].map((bytes) => amount(c, o, bytes));
    return [m.device, m.type, ...sizes, `${Math.ceil((100 * used) / size)}%`, m.path];
  };
  const total = o.has('h') ? 'Size' : `1${o.has('m') ? 'M' : 'K'}-blocks`;
  const free = o.has('h') && !c.busybox ? 'Avail' : 'Available';
  const rows = [
    ['Filesystem    ', 'Type', total, ' Used', free, 'Use%', 'Mounted on'],
    ...mounts.map(row),
  ];
  if (o.has('T')) return printLines(c, alignRows(rows, 'llrrrr'));
  return printLines(
    c,
    alignRows(
      rows.map((cells) => cells.toSpliced(1, 1)),
      'lrrrr',
    ),
  );
};

const mount: Tool = (c) => {
  const o = parseOptions(c.args, 'l t=');
  if (o.operands.length > 0) throw new NotModelled('mounting from inside a container');
  const lines = c.files
    .mounts()
    .filter((m) => m.type === (o.value('t') ?? m.type))
    .map((m) => {
      const size =
        m.type === 'tmpfs' && m.sizeBytes ? `,size=${Math.ceil(m.sizeBytes / 1024)}k` : '';
      return `${m.device} on ${m.path} type ${m.type} (${m.readOnly ? 'ro' : 'rw'},relatime${size})`;
    });
  return printLines(c, lines);
};

const resize: Tool = (c) => {
  const shrinks = c.name === 'truncate';
  const o = parseOptions(c.args, shrinks ? 'size|s=' : 'size|l|length=');
  const size = parseSize(o.value('size') ?? '');
  return forOperands(c, o.operands, "cannot open '%'", (path) => {
    const old = c.files.find(path);
    if (old && !shrinks && nodeBytes(old) >= size) return;
    const text = sliceBytes(old?.text ?? '', 0, size);
    c.files.write(path, text, size - byteLength(text));
  });
};

/** Tools for mounts and the space on them. */
export const DISK_TOOLS: Readonly<Record<string, Tool>> = {
  du,
  df,
  mount,
  truncate: resize,
  fallocate: resize,
  sync: (c) =>
    forOperands(c, ['/', ...parseOptions(c.args, '').operands], '%', (p) => c.files.stat(p)),
};
