import { baseName, dirName } from '../../paths.ts';
import type { Tool, ToolContext } from '../../Tool.ts';
import { ToolError } from '../../ToolError.ts';
import { attempt, forOperands, printLines } from '../input.ts';
import { parseOptions } from '../options.ts';

/** Runs `pwd`. */
export function printDirectory(c: ToolContext, args: readonly string[]): number {
  return printLines(c, [parseOptions(args, 'L P').has('P') ? c.files.realPath('.') : c.cwd]);
}

/** Tools that print paths. */
export const NAME_TOOLS: Readonly<Record<string, Tool>> = {
  pwd: (c) => printDirectory(c, c.args),
  basename: (c) => {
    const o = parseOptions(c.args, '+a s=');
    const isMany = o.given.length > 0;
    if (!isMany && o.operands.length > 2) throw new ToolError(`extra operand '${o.operands[2]}'`);
    const suffix = isMany ? o.value('s') : o.operands[1];
    return forOperands(c, isMany ? o.operands : o.operands.slice(0, 1), '%', (path) => {
      const name = baseName(path);
      c.out(`${(suffix && name.endsWith(suffix) && name.slice(0, -suffix.length)) || name}\n`);
    });
  },
  dirname: (c) =>
    forOperands(c, parseOptions(c.args, '').operands, '%', (p) => c.out(`${dirName(p)}\n`)),
  realpath: (c) =>
    forOperands(c, parseOptions(c.args, '').operands, '%', (p) =>
      c.out(`${c.files.realPath(p)}\n`),
    ),
  readlink: (c) => {
    const o = parseOptions(c.args, 'f|canonicalize');
    const printed = o.operands.map((path) => {
      if (o.has('f')) return attempt(c, undefined, () => c.out(`${c.files.realPath(path)}\n`));
      const node = c.files.find(path, false);
      if (node?.kind === 'link') c.out(`${node.text}\n`);
      return node?.kind === 'link';
    });
    return printed.length > 0 && !printed.includes(false) ? 0 : 1;
  },
};
