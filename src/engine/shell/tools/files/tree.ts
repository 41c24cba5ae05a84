import { childPath } from '../../paths.ts';
import type { Tool } from '../../Tool.ts';
import { printLines } from '../input.ts';
import { parseOptions } from '../options.ts';

/** `tree`. */
export const tree: Tool = (c) => {
  const o = parseOptions(c.args, 'a L=');
  let [directories, files] = [0, 0];
  const list = (path: string, indent: string, depth: number): void => {
    directories++;
    const names =
      depth > 0 ? c.files.list(path).filter((name) => o.has('a') || !name.startsWith('.')) : [];
    for (const name of names) {
      const { kind, text } = c.files.stat(childPath(path, name), false);
      const isLast = name === names.at(-1);
      c.out(`${indent}${isLast ? '└' : '├'}── ${name}${kind === 'link' ? ` -> ${text}` : ''}\n`);
      if (kind === 'directory')
        list(childPath(path, name), `${indent}${isLast ? ' ' : '│'}   `, depth - 1);
      else files++;
    }
  };
  for (const root of o.operands.length > 0 ? o.operands : ['.']) {
    c.out(`${root}\n`);
    list(root, '', o.number('L', Infinity));
  }
  return printLines(c, [
    '',
    `${directories} director${directories === 1 ? 'y' : 'ies'}, ${files} file${files === 1 ? '' : 's'}`,
  ]);
};
