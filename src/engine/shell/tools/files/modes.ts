import type { FileNode } from '../../FileSystem.ts';
import type { Tool, ToolContext } from '../../Tool.ts';
import { ToolError } from '../../ToolError.ts';
import { account } from '../accounts.ts';
import { forOperands } from '../input.ts';
import type { Options } from '../options.ts';
import { parseOptions } from '../options.ts';
import { walk } from './walk.ts';

const BITS: Readonly<Record<string, number>> = {
  u: 0o4700,
  g: 0o2070,
  o: 0o1007,
  a: 0o7777,
  r: 0o444,
  w: 0o222,
  x: 0o111,
  s: 0o6000,
  t: 0o1000,
};

const bitsOf = (letters: string): number => letters.split('').reduce((b, l) => b | BITS[l]!, 0);

/** Returns a mode as `ls -l` prints it. */
export function modeText({ kind, mode }: FileNode): string {
  const letters = 'rwxrwxrwx'.replace(/./g, (letter, i: number) => {
    const isSet = (mode & (0o400 >> i)) !== 0;
    const isSpecial = letter === 'x' && (mode & (0o4000 >> Math.floor(i / 3))) !== 0;
    return (isSpecial ? (i === 8 ? 'Tt' : 'Ss') : `-${letter}`)[Number(isSet)]!;
  });
  return (kind === 'file' ? '-' : kind[0]!) + letters;
}

/** Applies `644` or `u+x,go-w` to the mode of a node. */
export function changedMode(node: FileNode, text: string): number {
  if (/^0?[0-7]{1,4}$/.test(text)) return parseInt(text, 8);
  let { mode } = node;
  for (const clause of text.split(',')) {
    const [, who, actions] = /^([ugoa]*)([-+=][-+=rwxXst]*)$/.exec(clause) ?? [];
    if (!actions) throw new ToolError(`invalid mode: '${text}'`);
    const scope = who ? bitsOf(who) : 0o7755;
    for (const [, operator, letters = ''] of actions.matchAll(/([-+=])(\w*)/g)) {
      const isSearchable = node.kind === 'directory' || (mode & 0o111) !== 0;
      const bits = bitsOf(letters.replaceAll('X', isSearchable ? 'x' : '')) & scope;
      mode = operator === '-' ? mode & ~bits : (operator === '=' ? mode & ~scope : mode) | bits;
    }
  }
  return mode;
}

function changeAll(
  c: ToolContext,
  o: Options,
  what: string,
  to: (node: FileNode) => Partial<FileNode>,
): number {
  return forOperands(
    c,
    o.operands.slice(1),
    c.busybox ? '%' : `changing ${what} of '%'`,
    (root) => {
      const below = o.has('R')
        ? walk(c, root).filter((e) => e.depth > 0 && e.node.kind !== 'link')
        : [];
      for (const path of [root, ...below.map((e) => e.path)])
        c.files.change(path, to(c.files.stat(path)));
    },
  );
}

/** `chmod`. */
export const chmod: Tool = (c) => {
  const o = parseOptions(
    c.args.map((a) => a.replace(/^-[rwx]+$/, 'a$&')),
    'R|recursive',
  );
  return changeAll(c, o, 'permissions', (node) => ({ mode: changedMode(node, o.operands[0]!) }));
};

/** `chown` and `chgrp`. */
export const chown: Tool = (c) => {
  const o = parseOptions(c.args, 'R|recursive');
  const owner = o.operands[0] ?? '';
  const [uid, gid] = (c.name === 'chgrp' ? ['', owner] : owner.split(':')).map((name, i) => {
    const id = /^\d*$/.test(name) ? name : account(c, i === 0 ? 'passwd' : 'group', name)?.[2];
    if (id === undefined) throw new ToolError(`invalid ${i === 0 ? 'user' : 'group'}: '${owner}'`);
    return id === '' ? undefined : Number(id);
  });
  return changeAll(c, o, 'ownership', (node) => ({ uid: uid ?? node.uid, gid: gid ?? node.gid }));
};
