import { childPath, dirName, isWithin } from '../../paths.ts';
import { formatTime } from '../../text/formatTime.ts';
import { matchesPattern } from '../../text/patterns.ts';
import type { Tool, ToolContext } from '../../Tool.ts';
import { ToolError } from '../../ToolError.ts';
import { attempt, forOperands, joinLines, readOperand } from '../input.ts';
import type { Options } from '../options.ts';
import { parseOptions } from '../options.ts';
import { createNode } from './editing.ts';
import { fromGzip, isGzip, toGzip } from './gzip.ts';
import { modeText } from './modes.ts';
import type { Member } from './tarFormat.ts';
import { readArchive, writeArchive } from './tarFormat.ts';
import { nodeBytes, walk } from './walk.ts';

const OPTIONS = `c|create x|extract t|list f|file= C|directory= z|gzip v|verbose m|touch p h|dereference
  O|to-stdout o|no-same-owner no-same-permissions strip-components= exclude=`;

/** Rewrites `czf name` to options. */
function dashed([first = '-', ...rest]: readonly string[]): readonly string[] {
  if (first.startsWith('-')) return [first, ...rest];
  const options = first
    .split('')
    .flatMap((l) => [`-${l}`, ...rest.splice(0, 'fC'.includes(l) ? 1 : 0)]);
  return [...options, ...rest];
}

function isExcluded(o: Options, path: string): boolean {
  return o.values('exclude').some((pattern) => matchesPattern(`*/${pattern}/*`, `/${path}/`));
}

function create(c: ToolContext, o: Options, base: string): boolean {
  if (o.operands.some((name) => name.startsWith('/'))) {
    c.err(
      `tar: ${c.busybox ? "removing leading '/'" : "Removing leading `/'"} from member names\n`,
    );
  }
  const members: Member[] = [];
  const code = forOperands(c, o.operands, c.busybox ? '%' : '%: Cannot stat', (name) => {
    const prefix = name.startsWith('/') ? '' : base;
    for (const { path, node } of walk(c, prefix + name, { followsLinks: o.has('h') })) {
      const inside = path.slice(prefix.length).replace(/^\/+/, '') || '.';
      if (isExcluded(o, inside)) continue;
      if (node.kind === 'file') c.files.open(path);
      members.push({ path: node.kind === 'directory' ? childPath(inside, '') : inside, node });
    }
  });
  const archive = writeArchive(members);
  const file = o.value('f') ?? '-';
  if (o.has('v')) c[file === '-' ? 'err' : 'out'](joinLines(members.map((m) => m.path)));
  c.files.write(file === '-' ? '/dev/stdout' : file, o.has('z') ? toGzip(archive) : archive);
  return code === 0;
}

function extract(c: ToolContext, o: Options, base: string, { path, node }: Member): boolean {
  const parts = path.split('/').filter(Boolean).slice(o.number('strip-components', 0));
  if (parts.includes('..')) throw new ToolError(`${path}: Member name contains '..'`, 2);
  if (o.has('O')) c.out(node.kind === 'file' ? node.text : '');
  if (o.has('O') || parts.length === 0) return true;
  const { uid, gid } = o.has('o') ? c.user : node;
  const mode = o.has('no-same-permissions') ? node.mode & 0o755 : node.mode;
  const copy = { ...node, uid, gid, mode, modifiedAt: o.has('m') ? c.now : node.modifiedAt };
  const target = base + parts.join('/');
  return attempt(c, c.busybox ? `can't open '${path}'` : `${path}: Cannot open`, () => {
    c.files.makeDirectories(dirName(target));
    createNode(c, { path: target, node: copy }, true);
  });
}

function unpack(c: ToolContext, o: Options, base: string): boolean {
  const data = readOperand(c, o.value('f') ?? '-');
  const all = readArchive(o.has('z') || isGzip(data) ? fromGzip(data) : data);
  const missing = o.operands.find((name) => !all.some((m) => isWithin(m.path, name)));
  if (missing !== undefined) throw new ToolError(`${missing}: Not found in archive`, 2);
  const wanted = all
    .filter((m) => o.operands.length === 0 || o.operands.some((name) => isWithin(m.path, name)))
    .filter((m) => !isExcluded(o, m.path));
  for (const { path, node } of o.has('t') || o.has('v') ? wanted : []) {
    const size = String(node.kind === 'file' ? nodeBytes(node) : 0).padStart(9);
    const facts = `${modeText(node)} ${node.uid}/${node.gid} ${size} ${formatTime('%F %R', node.modifiedAt)} `;
    c.out(`${o.has('t') && o.has('v') ? facts : ''}${path}\n`);
  }
  return o.has('t') || !wanted.map((member) => extract(c, o, base, member)).includes(false);
}

/** `tar`. */
export const tar: Tool = (c) => {
  const o = parseOptions(dashed(c.args), OPTIONS);
  const failure = c.busybox ? 1 : 2;
  if (['c', 'x', 't'].filter((mode) => o.has(mode)).length !== 1) {
    throw new ToolError("You must specify one of the '-c', '-t' or '-x' options", failure);
  }
  const directory = o.value('C') ?? '.';
  const base = childPath(directory, '');
  const subject = c.busybox
    ? `can't change directory to '${directory}'`
    : `${directory}: Cannot open`;
  if (!attempt(c, subject, () => c.files.stat(base))) return failure;
  if ((o.has('c') ? create : unpack)(c, o, base)) return 0;
  const gnu = 'Exiting with failure status due to previous errors';
  throw new ToolError(c.busybox ? 'error exit delayed from previous errors' : gnu, failure);
};
